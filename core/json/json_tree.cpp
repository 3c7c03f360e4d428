#include "core/json/json_tree.hpp"

#include "core/schema/decimal.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

namespace {

constexpr int deepest = 1'024;

bool before(std::string_view a, std::string_view b) {
  return a.size() != b.size() ? a.size() < b.size() : a < b;
}

/// Sorts the members of an object, and keeps the last of those with one name.
void put_in_order(std::vector<json_node>& members) {
  std::ranges::stable_sort(members, before, &json_node::name);
  // From behind, so that of equal ones the last stays.
  const auto last = std::unique(
      members.rbegin(), members.rend(),
      [](const auto& a, const auto& b) { return a.name == b.name; });
  members.erase(members.begin(), last.base());
}

} // namespace

/// Reads what is JSON already; stops where it is not, and never beyond the end.
class json_tree::reader {
public:
  reader(std::string_view text, json_tree& into) : text_{text}, into_{into} {}

  bool value(json_node& out, int depth) {
    skip(" \t\r\n");
    if (at_ >= text_.size() || depth > deepest)
      return false;
    const auto start = at_;
    const bool good = one(out, depth);
    out.raw = text_.substr(start, at_ - start);
    if (out.what != json_node::type::string)
      out.text = out.raw;
    return good
           && (out.what != json_node::type::number || decimal{out.raw}.fits());
  }

private:
  bool one(json_node& out, int depth) {
    using type = json_node::type;
    switch (text_[at_]) {
    case '{':
      out.what = type::object;
      if (!list(out.items, '}', depth))
        return false;
      put_in_order(out.items);
      return true;
    case '[':
      out.what = type::array;
      return list(out.items, ']', depth);
    case '"':
      out.what = type::string;
      return string(out.text);
    case 't':
    case 'f':
      out.what = type::boolean;
      break;
    case 'n':
      out.what = type::null;
      break;
    default:
      out.what = type::number;
    }
    const auto end =
        std::min(text_.find_first_of(" \t\r\n,:]}", at_), text_.size());
    const bool any = end > at_;
    at_ = end;
    return any;
  }

  bool list(std::vector<json_node>& out, char end, int depth) {
    ++at_;
    for (;;) {
      skip(" \t\r\n,");
      if (at_ >= text_.size())
        return false;
      if (text_[at_] == end) {
        ++at_;
        return true;
      }
      json_node next;
      if (end == '}') {
        if (text_[at_] != '"' || !string(next.name))
          return false;
        skip(" \t\r\n:");
      }
      if (!value(next, depth + 1))
        return false;
      out.push_back(std::move(next));
    }
  }

  void skip(std::string_view what) {
    at_ = std::min(text_.find_first_not_of(what, at_), text_.size());
  }

  bool string(std::string_view& out) {
    const auto start = ++at_;
    const auto stop = text_.find_first_of("\"\\", start);
    if (stop == text_.npos)
      return false;
    if (text_[stop] == '"') {
      at_ = stop + 1;
      out = text_.substr(start, stop - start);
      return true;
    }
    auto& plain = into_.unescaped_.emplace_back();
    while (at_ < text_.size() && text_[at_] != '"') {
      if (text_[at_] == '\\') {
        if (!escape(plain))
          return false;
      } else {
        plain += text_[at_++];
      }
    }
    out = plain;
    return at_++ < text_.size();
  }

  bool escape(std::string& out) {
    constexpr std::string_view letters = "\"\\/bfnrt";
    constexpr std::string_view meant = "\"\\/\b\f\n\r\t";
    if (at_ + 1 >= text_.size())
      return false;
    const auto letter = text_[at_ + 1];
    if (const auto known = letters.find(letter); known != letters.npos) {
      out += meant[known];
      at_ += 2;
      return true;
    }
    auto point = unit();
    if (point >= 0xd800 && point < 0xdc00) {
      const auto low = unit();
      if (low < 0xdc00 || low > 0xdfff)
        return false;
      point = 0x10000 + ((point - 0xd800) << 10) + (low - 0xdc00);
    }
    if (point == 0 || (point >= 0xdc00 && point <= 0xdfff))
      return false;
    append_utf8(out, point);
    return true;
  }

  /// `\uXXXX`; 0, which no text may hold, where there is none.
  char32_t unit() {
    unsigned out = 0;
    if (at_ + 6 > text_.size() || text_.substr(at_, 2) != "\\u")
      return 0;
    const auto* digits = text_.data() + at_ + 2;
    const auto [end, error] = std::from_chars(digits, digits + 4, out, 16);
    if (error != std::errc{} || end != digits + 4)
      return 0;
    at_ += 6;
    return out;
  }

  std::string_view text_;
  json_tree& into_;
  std::size_t at_ = 0;
};

json_tree::json_tree(std::string_view text) {
  fits_ = reader{text, *this}.value(root_, 0);
}

const json_node* json_node::find(std::string_view member) const {
  if (what != type::object)
    return nullptr;
  const auto found =
      std::ranges::lower_bound(items, member, before, &json_node::name);
  return found != items.end() && found->name == member ? &*found : nullptr;
}

std::strong_ordering compare(const json_node& a, const json_node& b) {
  if (a.what != b.what)
    return a.what <=> b.what;
  if (a.what == json_node::type::number)
    return decimal{a.text} <=> decimal{b.text};
  if (a.what < json_node::type::array)
    return a.text.compare(b.text) <=> 0;
  if (a.items.size() != b.items.size())
    return a.items.size() <=> b.items.size();
  for (std::size_t i = 0; i < a.items.size(); ++i) {
    if (const auto by_name = a.items[i].name.compare(b.items[i].name) <=> 0;
        by_name != 0)
      return by_name;
    if (const auto by_value = compare(a.items[i], b.items[i]); by_value != 0)
      return by_value;
  }
  return std::strong_ordering::equal;
}

} // namespace postrider
