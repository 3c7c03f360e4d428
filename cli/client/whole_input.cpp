#include "cli/client/whole_input.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace postrider::app {

namespace {

failure unreadable_input(const std::string& option, const std::string& file,
                         const input_error& error) {
  return {exit_usage,
          fmt::format("{}: cannot read {}: {}", option,
                      file == "-" ? "standard input" : file, error.what())};
}

void reserve_standard_input(const std::string& option) {
  static const std::string first_reader = option;
  if (first_reader != option)
    throw failure{exit_usage,
                  fmt::format("{} and {} cannot both read standard input",
                              first_reader, option)};
}

std::optional<std::string> data_file(const std::string& argument) {
  if (argument.starts_with('@'))
    return argument.substr(1);
  return argument == "-" ? std::optional{argument} : std::nullopt;
}

} // namespace

input_file open_input(const std::string& option, const std::string& file) {
  try {
    if (file != "-")
      return input_file{file};
    reserve_standard_input(option);
    return {};
  } catch (const input_error& error) {
    throw unreadable_input(option, file, error);
  }
}

std::string whole_input(const std::string& option, const std::string& file) {
  try {
    return open_input(option, file).read_text(max_input_size);
  } catch (const input_error& error) {
    throw unreadable_input(option, file, error);
  }
}

std::string binary_input(const std::string& option, const std::string& file) {
  try {
    return open_input(option, file).read_bytes(max_input_size);
  } catch (const input_error& error) {
    throw unreadable_input(option, file, error);
  }
}

std::string binary_data(const std::string& argument) {
  const auto file = data_file(argument);
  return file ? binary_input("--data", *file) : argument;
}

std::string json_data(const std::string& argument, const std::string& advice) {
  return json_option("--data", argument, advice);
}

std::string json_option(const std::string& option, const std::string& argument,
                        const std::string& advice) {
  const auto file = data_file(argument);
  auto text =
      file ? whole_input(option, *file) : remove_byte_order_marks(argument);
  const auto error = json_fault(text);
  if (error.empty())
    return text;
  std::error_code ignored;
  const bool is_path = std::filesystem::is_regular_file(argument, ignored);
  throw failure{
      exit_usage,
      fmt::format("{} is not JSON ({}){}", option, error,
                  is_path ? ": to read the file, write @" + argument : advice)};
}

} // namespace postrider::app
