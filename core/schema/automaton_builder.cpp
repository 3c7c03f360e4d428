#include "core/schema/automaton_builder.hpp"

#include <algorithm>
#include <map>
#include <set>

// Thompson's construction, then the subset construction.
//
// A lookaround that faces the text already read is a search of its own that
// runs beside the main one, and holds wherever that search has a match ending.
// One that faces the unread text may test only the next character. A pattern
// with longer lookahead is therefore matched backward.

namespace postrider {

namespace {

class automaton_builder {
public:
  automaton_builder(bool backward, pattern_budget& budget) : budget_{budget} {
    out_.backward = backward;
  }

  pattern_automaton run(const pattern_node& pattern) {
    add_search(pattern);
    assign_columns();
    visited_.resize(states_.size());
    row_of({});
    // `row_of` appends to `rows_`.
    for (std::size_t row = 0; row < rows_.size(); ++row)
      for (std::size_t column = 0; column < width(); ++column)
        out_.table.push_back(transition(*rows_[row], column));
    return std::move(out_);
  }

private:
  using kind = pattern_node::kind;
  using state_set = std::vector<std::size_t>;

  static constexpr std::size_t max_transitions = 150'000;

  enum class action : std::uint8_t { accept, consume, fork, peek, recall };

  struct state {
    action what = action::accept;
    std::size_t next = 0;
    /// A character set, the other branch of a fork, or the search to recall.
    std::size_t operand = 0;
    bool negated = false;
    /// Nonzero and equal for the optional copies of one repetition.
    std::size_t chain = 0;
  };

  /// Owns the states from `first` up to those of the next search.
  struct search {
    std::size_t first;
    std::size_t start;
  };

  static void limit(std::size_t transitions) {
    if (transitions > max_transitions)
      throw pattern_error{"needs more than 150000 automaton transitions: "
                          "replace long repetitions with maxLength"};
  }

  bool faces_read_text(const pattern_node& node) const {
    return node.what == (out_.backward ? kind::lookahead : kind::lookbehind);
  }

  /// Inner searches come first, so their results are known when recalled.
  void add_search(const pattern_node& body) {
    add_inner_searches(body);
    const auto accept = add({});
    searches_.push_back({accept, compile(body, accept)});
  }

  void add_inner_searches(const pattern_node& node) {
    if (faces_read_text(node)) {
      add_search(node.parts[0]);
      search_of_[&node] = searches_.size() - 1;
      return;
    }
    for (const auto& part : node.parts)
      add_inner_searches(part);
  }

  std::size_t add(state one) {
    limit(states_.size());
    states_.push_back(one);
    return states_.size() - 1;
  }

  std::size_t set_of(const pattern_node& node) {
    if (node.what == kind::character)
      return sets_.try_emplace(node.characters, sets_.size()).first->second;
    if (node.parts.size() != 1
        || (node.what != kind::sequence && node.what != kind::choice))
      throw pattern_error{"is too complex: it has a lookbehind of several "
                          "characters with lookahead or long repetitions"};
    return set_of(node.parts[0]);
  }

  /// Returns the state that matches `node` and continues at `next`.
  std::size_t compile(const pattern_node& node, std::size_t next) {
    budget_.spend(4 + node.characters.size() / 4);
    const auto& parts = node.parts;
    switch (node.what) {
    case kind::character:
      return add({action::consume, next, set_of(node)});
    case kind::sequence:
      for (std::size_t i = 0; i < parts.size(); ++i)
        next = compile(parts[out_.backward ? i : parts.size() - 1 - i], next);
      return next;
    case kind::choice: {
      auto start = compile(parts[0], next);
      for (std::size_t i = 1; i < parts.size(); ++i)
        start = add({action::fork, start, compile(parts[i], next)});
      return start;
    }
    case kind::repeat:
      return repeat(node, next);
    default:
      if (faces_read_text(node))
        return add({action::recall, next, search_of_.at(&node), node.negated});
      return add({action::peek, next, set_of(parts[0]), node.negated});
    }
  }

  std::size_t repeat(const pattern_node& node, std::size_t next) {
    const auto& body = node.parts[0];
    auto start = next;
    if (node.max) {
      const auto chain = ++chains_;
      for (auto i = node.min; i < *node.max; ++i)
        start = add({action::fork, next, compile(body, start), false, chain});
    } else {
      start = add({action::fork, next});
      const auto loop = compile(body, start);
      states_[start].operand = loop;
    }
    for (std::size_t i = 0; i < node.min; ++i)
      start = compile(body, start);
    return start;
  }

  /// Code points that belong to the same sets share a column.
  void assign_columns() {
    std::set<char32_t> bounds{0};
    for (const auto& entry : sets_)
      bounds.insert(entry.first.begin(), entry.first.end());
    bounds.erase(code_point_end);
    budget_.spend(bounds.size() * (sets_.size() + 10));
    in_set_.emplace_back(sets_.size()); // the end of the text
    std::map<std::vector<bool>, int> columns;
    for (const auto point : bounds) {
      std::vector<bool> member(sets_.size());
      for (const auto& [set, index] : sets_)
        member[index] =
            (std::ranges::upper_bound(set, point) - set.begin()) % 2 == 1;
      const auto [column, added] =
          columns.try_emplace(member, static_cast<int>(width()));
      if (added)
        in_set_.push_back(std::move(member));
      out_.bounds.push_back(static_cast<int>(point));
      out_.columns.push_back(column->second);
    }
  }

  std::size_t width() const { return in_set_.size(); }

  int row_of(state_set states) {
    std::ranges::sort(states, std::greater{});
    // Within a chain the highest state has the most copies left, and matches
    // whatever the lower ones do.
    const auto redundant = [&](std::size_t kept, std::size_t other) {
      return kept == other
             || (states_[kept].chain != 0
                 && states_[kept].chain == states_[other].chain);
    };
    states.erase(std::unique(states.begin(), states.end(), redundant),
                 states.end());
    const auto [row, added] = offsets_.try_emplace(
        std::move(states), static_cast<int>(rows_.size() * width()));
    if (added)
      rows_.push_back(&row->first);
    limit(rows_.size() * width());
    return row->second;
  }

  /// `from` is in descending order.
  int transition(const state_set& from, std::size_t column) {
    budget_.spend(10);
    ++visit_;
    state_set to;
    state_set pending;
    auto active = from.rbegin();
    for (std::size_t i = 0; i < searches_.size(); ++i) {
      const auto end =
          i + 1 < searches_.size() ? searches_[i + 1].first : states_.size();
      pending.push_back(searches_[i].start);
      while (active != from.rend() && *active < end)
        pending.push_back(*active++);
      follow(pending, in_set_[column], to);
    }
    return accepts(searches_.back()) ? pattern_automaton::matched
                                     : row_of(std::move(to));
  }

  bool accepts(const search& one) const {
    return visited_[one.first] == visit_;
  }

  void follow(state_set& pending, const std::vector<bool>& in_set,
              state_set& to) {
    while (!pending.empty()) {
      budget_.spend(1);
      const auto index = pending.back();
      pending.pop_back();
      if (visited_[index] == visit_)
        continue;
      visited_[index] = visit_;
      const auto& one = states_[index];
      switch (one.what) {
      case action::accept:
        break;
      case action::consume:
        if (in_set[one.operand])
          to.push_back(one.next);
        break;
      case action::fork:
        pending.push_back(one.next);
        pending.push_back(one.operand);
        break;
      case action::peek:
        if (in_set[one.operand] != one.negated)
          pending.push_back(one.next);
        break;
      case action::recall:
        if (accepts(searches_[one.operand]) != one.negated)
          pending.push_back(one.next);
      }
    }
  }

  pattern_budget& budget_;
  std::vector<state> states_;
  std::vector<search> searches_;
  std::map<const pattern_node*, std::size_t> search_of_;
  std::map<code_point_set, std::size_t> sets_;
  std::size_t chains_ = 0;
  std::vector<std::vector<bool>> in_set_; ///< by column, then set
  std::map<state_set, int> offsets_;
  std::vector<const state_set*> rows_;
  std::vector<std::size_t> visited_; ///< by state: its last `visit_`
  std::size_t visit_ = 0;
  pattern_automaton out_;
};

pattern_automaton build_in_either_direction(const pattern_node& pattern,
                                            pattern_budget& budget) {
  try {
    return automaton_builder{false, budget}.run(pattern);
  } catch (const pattern_error&) {
    return automaton_builder{true, budget}.run(pattern);
  }
}

} // namespace

std::vector<pattern_automaton> build_automata(const pattern_node& pattern,
                                              pattern_budget& budget) {
  using enum pattern_node::kind;
  const auto& terms = pattern.parts[0].parts;
  if (pattern.parts.size() > 1 || terms.empty() || !terms[0].is_anchor()
      || terms[0].what != lookbehind)
    return {build_in_either_direction(pattern, budget)};
  // `^(?=A)B` is `^A` and `^B`. One automaton would multiply their sizes.
  std::vector<pattern_automaton> out;
  auto term = terms.begin() + 1;
  for (; term != terms.end() && term->what == lookahead; ++term)
    out.push_back(build_in_either_direction(
        {sequence, {terms[0], term->negated ? *term : term->parts[0]}},
        budget));
  pattern_node rest{sequence, {terms[0]}};
  rest.parts.insert(rest.parts.end(), term, terms.end());
  out.push_back(build_in_either_direction(rest, budget));
  return out;
}

} // namespace postrider
