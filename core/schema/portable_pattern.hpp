#pragma once

#include <string>
#include <string_view>

namespace postrider {

/// A regular expression that means the same to RE2 and to PostgreSQL (under
/// collation "C"), or why there is none.
struct portable_pattern {
  std::string text;
  std::string_view fault; ///< a literal; empty: there is none
};

/// Translates a pattern as JSON Schema has it (ECMA-262): literals, `.`,
/// classes, `\d \w \s` and their opposites, groups, `|`, `^`, `$` and
/// repetition. Refused are what no engine without backtracking can do (`\1`,
/// `(?=…)`, `\b`) and what is larger than 300 characters when its repetitions
/// are written out. `pattern` is valid UTF-8.
portable_pattern translate_pattern(std::string_view pattern);

} // namespace postrider
