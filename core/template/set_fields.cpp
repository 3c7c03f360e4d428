#include "core/template/set_fields.hpp"

#include <algorithm>

namespace postrider::templates {

namespace {

class payload_editor {
public:
  payload_editor(const event_content& event, evaluator& values)
      : event_{event}, values_{values} {}

  void visit(const api::indexed_value& parent, std::string_view name,
             const std::vector<assignment>& fields) {
    if (parent.kind() == api::json_kind::object)
      return visit_object(parent, fields);
    for (const auto& field : fields) {
      if (const auto* item = parent.child(field.name))
        change(*item, field);
      else
        values_.fail("set cannot add " + field.name + " to " + std::string{name}
                     + ", which is " + std::string{describe(parent.kind())});
    }
  }

  std::string apply() {
    const std::string_view payload = *event_.payload;
    std::ranges::sort(edits_, {},
                      [](const edit& one) { return one.old.data(); });
    std::string out;
    out.reserve(payload.size() + added_);
    const auto* copied = payload.data();
    for (const auto& [old, text] : edits_) {
      if (old.data() < copied) { // as with the indexes 1 and 01
        values_.fail("set names one array element twice");
        return {};
      }
      out.append(copied, old.data()).append(text);
      copied = old.data() + old.size();
    }
    out.append(copied, payload.data() + payload.size());
    return out;
  }

private:
  struct edit {
    std::string_view old; ///< in the payload
    std::string text;
  };

  void add_edit(std::string_view old, std::string text) {
    added_ += text.size();
    if (added_ > max_output_bytes(event_))
      values_.fail("set adds more than "
                   + std::to_string(max_output_bytes(event_)) + " bytes");
    edits_.push_back({old, std::move(text)});
  }

  /// Changes every field of a name, since receivers differ in which they read.
  void visit_object(const api::indexed_value& object,
                    const std::vector<assignment>& fields) {
    std::string added;
    for (const auto& field : fields) {
      bool found = false;
      for (const auto* old = object.first(); old != object.next();
           old = old->next())
        if (old->name() == field.name) {
          found = true;
          change(*old, field);
        }
      if (!found)
        added += new_field(field);
    }
    if (!added.empty())
      add_edit(object.text().substr(object.text().size() - 1, 0),
               added.substr(object.first() == object.next() ? 1 : 0));
  }

  void change(const api::indexed_value& old, const assignment& field) {
    if (!values_.error().empty())
      return;
    if (!field.value && old.kind() != api::json_kind::null)
      return visit(old, field.name, field.fields);
    if (auto text = new_value(field); !text.empty())
      add_edit(old.text(), std::move(text));
  }

  /// Empty if only optional values are set, and they are missing.
  std::string new_value(const assignment& field) {
    std::string out;
    if (field.value) {
      values_.append_json(out, *field.value);
      return out;
    }
    for (const auto& inner : field.fields)
      out += new_field(inner);
    return out.empty() ? out : '{' + out.substr(1) + '}';
  }

  /// With a leading comma.
  std::string new_field(const assignment& field) {
    const auto value = new_value(field);
    if (value.empty())
      return {};
    std::string out = ",\"";
    append_escaped(out, field.name, escaping::json);
    return std::move(out) + "\":" + value;
  }

  const event_content& event_;
  evaluator& values_;
  std::vector<edit> edits_;
  std::size_t added_ = 0;
};

} // namespace

std::string set_fields(const event_content& event,
                       const std::vector<assignment>& fields,
                       evaluator& values) {
  const auto* root = values.payload();
  if (!root) {
    values.fail("set cannot be applied: the payload is not JSON");
    return {};
  }
  payload_editor editor{event, values};
  editor.visit(*root, "the payload", fields);
  return editor.apply();
}

} // namespace postrider::templates
