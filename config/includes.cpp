#include "config/includes.hpp"

#include <fmt/format.h>
#include <glob.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <memory>
#include <optional>
#include <system_error>

namespace postrider::config {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t most_files = 200;
constexpr std::size_t deepest = 8;
constexpr std::size_t most_mebibytes = 16;

std::string escape_glob(const std::string& path) {
  std::string escaped;
  for (const char c : path) {
    if (c == '*' || c == '?' || c == '[' || c == '\\')
      escaped += '\\';
    escaped += c;
  }
  return escaped;
}

/// The matching names in byte order; nothing if a directory is unreadable.
std::optional<std::vector<std::string>> matches(const std::string& pattern) {
  glob_t found{};
  const std::unique_ptr<glob_t, void (*)(glob_t*)> release{&found, &globfree};
  std::vector<std::string> names;
  const auto is_fatal = [](const char*, int error) -> int {
    return error != ENOENT && error != ENOTDIR;
  };
  const int result = ::glob(pattern.c_str(), GLOB_NOSORT, is_fatal, &found);
  if (result == GLOB_ABORTED)
    return std::nullopt;
  if (result == 0)
    names.assign(found.gl_pathv, found.gl_pathv + found.gl_pathc);
  std::sort(names.begin(), names.end());
  return names;
}

fs::path identity(const std::string& path) {
  std::error_code ignored;
  auto real = fs::weakly_canonical(path, ignored);
  return real.empty() ? fs::path{path} : real;
}

class unfolding {
public:
  void read(const std::string& path) {
    const auto index = all_.size();
    all_.push_back(read_document(path));
    bytes_ += all_.back().bytes;
    chain_.push_back(identity(path));
    seen_.push_back(chain_.back());
    // A copy: reading on makes the list grow.
    const auto entries = all_[index].entries;
    for (const auto& one : entries)
      if (one.section.empty() && one.name == "include")
        follow(index, one);
    chain_.pop_back();
  }

  std::vector<document> take() { return std::move(all_); }

private:
  void follow(std::size_t from, const entry& list) {
    const auto* patterns = std::get_if<std::vector<item>>(&list.content);
    if (!patterns)
      return complain(from, list.value_at,
                      "is not a list of files (write [\"conf.d/*.toml\"])");
    if (patterns->size() > most_files)
      return complain(from, list.value_at,
                      fmt::format("exceeds the limit of {} files", most_files));
    for (std::size_t i = 0; i < patterns->size() && !is_full(); ++i) {
      const auto& where = list.items_at[i];
      if (const auto* pattern = std::get_if<std::string>(&(*patterns)[i]);
          pattern && !pattern->empty())
        follow(from, where, *pattern);
      else
        complain(from, where, "is not a file name");
    }
  }

  void follow(std::size_t from, const place& where,
              const std::string& pattern) {
    const auto directory = fs::path{all_[from].path}.parent_path();
    const auto full = (directory / pattern).string();
    const auto names = matches(fs::path{escape_glob(directory)} / pattern);
    if (!names)
      return complain(from, where, "cannot list the directory of " + full);
    if (names->empty() && pattern.find('\\') != std::string::npos)
      return complain(from, where,
                      full + " matches nothing: separate directories with /");
    if (names->empty() && pattern.find_first_of("*?[") == std::string::npos)
      return complain(from, where,
                      fmt::format("file not found: {} (only a pattern such as "
                                  "\"conf.d/*.toml\" may match nothing)",
                                  full));
    if (const auto folder = fs::path{escape_glob(directory)}
                            / fs::path{pattern}.parent_path() / ".";
        names->empty() && matches(folder) == std::vector<std::string>{})
      all_[from].missing_includes.push_back(all_[from].at(
          where, "include: the directory of " + full + " does not exist"));
    for (const auto& name : *names)
      if (!is_full())
        enter(from, where, name);
  }

  /// Further complaints would not be shown.
  bool is_full() const { return complaints_ >= most_files; }

  void enter(std::size_t from, const place& where, const std::string& name) {
    const auto who = identity(name);
    const auto is_in = [&](const std::vector<fs::path>& list) {
      return std::find(list.begin(), list.end(), who) != list.end();
    };
    if (is_in(chain_))
      complain(from, where, fmt::format("{} includes itself", name));
    else if (is_in(seen_))
      complain(from, where, fmt::format("{} is included twice", name));
    else if (chain_.size() >= deepest || all_.size() >= most_files)
      complain(from, where,
               fmt::format(
                   "cannot include {}: the limit is {} files, nested {} deep",
                   name, most_files, deepest));
    else if (bytes_ >= most_mebibytes << 20U)
      complain(
          from, where,
          fmt::format("cannot include {}: the limit is {} MiB in all files",
                      name, most_mebibytes));
    else
      read(name);
  }

  void complain(std::size_t from, const place& where, const std::string& what) {
    ++complaints_;
    auto& document = all_[from];
    auto found = document.at(where, "include: " + what);
    found.key = "include";
    document.faults.push_back(std::move(found));
  }

  std::vector<document> all_;
  std::vector<fs::path> chain_;
  std::vector<fs::path> seen_;
  std::size_t bytes_ = 0;
  std::size_t complaints_ = 0;
};

} // namespace

std::vector<document> read_with_includes(const std::string& path) {
  unfolding all;
  all.read(path);
  return all.take();
}

} // namespace postrider::config
