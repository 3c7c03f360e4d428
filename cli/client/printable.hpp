#pragma once

#include <cstdio>
#include <string>
#include <string_view>

namespace postrider::app {

/// What somebody else wrote, made harmless for a terminal: control characters,
/// those of eight bits too, and bytes that are not UTF-8 become `\x1b`. Line
/// ends and tabs stay where `keep_lines` is set.
std::string printable(std::string_view text, bool keep_lines = false);

/// `printable` with its lines if the stream is a terminal, and otherwise the
/// exact bytes.
std::string text_for(std::FILE* stream, std::string text);

/// The same JSON value, made harmless if standard output is a terminal.
/// `api_session` passes every JSON response through this.
std::string json_for_stdout(std::string json);

} // namespace postrider::app
