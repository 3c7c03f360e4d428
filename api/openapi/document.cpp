#include "api/openapi/components.hpp"
#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace postrider::api {

namespace {

constexpr std::string_view as_json = "application/json";

std::string reference_to(std::string_view kind, std::string_view name) {
  return std::string{R"({"$ref":"#/components/)"}
      .append(kind)
      .append("/")
      .append(name)
      .append(R"("})");
}

std::string schema_of(const shape& what) {
  return reference_to("schemas", what.name());
}

/// Of a list's page.
std::string page_of(const shape& row, std::vector<member> members) {
  members.insert(
      members.begin(),
      {{"data", list_of(schema_of(row)), "", always},
       {"has_more", a_flag, "", always},
       {"next_cursor", or_null(a_text),
        "Cursor for the next page; null on the last page.", always},
       {"prev_cursor", or_null(a_text),
        "Cursor for the previous page; null on the first page.", always}});
  return object_of(members);
}

/// An unknown member is refused in a body, and may come in any answer.
std::string closed(const shape& body) {
  auto schema = body.schema();
  return body.members().empty()
             ? schema
             : schema.insert(1, R"("additionalProperties":false,)");
}

/// `/v1/dead-letters/retry` is about dead-letters.
std::string_view tag_of(std::string_view path) {
  path.remove_prefix(std::min(path.find('/', 1) + 1, path.size()));
  return path.substr(0, path.find('/'));
}

/// The document, piece by piece; refusals are gathered on the way.
class writer {
public:
  std::string write() {
    out_.begin_object();
    write_info(out_);
    out_.key("paths").begin_object();
    for (const auto& one : routes())
      if (is_first(one))
        write_path(one.path);
    out_.end_object();
    write_webhooks(out_);
    out_.key("components").begin_object();
    out_.key("securitySchemes")
        .raw(R"({"key":{"type":"http","scheme":"bearer"}})");
    write_parameters(out_);
    write_refusals();
    write_schemas();
    return out_.end_object().end_object().take();
  }

private:
  static bool is_first(const route& what) {
    const auto all = routes();
    return &*std::ranges::find(all, what.path, &route::path) == &what;
  }

  void write_path(std::string_view path) {
    out_.key(path).begin_object();
    if (path.find('{') != path.npos)
      write_path_parameters(path);
    for (const auto& one : routes())
      if (one.path == path)
        write_operation(one, one.spec);
    out_.end_object();
  }

  void write_path_parameters(std::string_view path) {
    out_.key("parameters").begin_array();
    for (auto at = path.find('{'); at != path.npos; at = path.find('{', at)) {
      const auto end = path.find('}', at);
      out_.begin_object();
      out_.key("name").string(path.substr(at + 1, end - at - 1));
      out_.key("in").string("path").key("required").boolean(true);
      out_.key("schema").raw(a_text);
      out_.end_object();
      at = end;
    }
    out_.end_array();
  }

  void write_operation(const route& what, const operation& said) {
    std::string method{what.method};
    std::ranges::transform(method, method.begin(),
                           [](char c) { return static_cast<char>(c | 0x20); });
    out_.key(method).begin_object();
    out_.key("operationId").string(said.id);
    out_.key("tags").begin_array().string(tag_of(what.path)).end_array();
    out_.key("summary").string(said.summary);
    out_.text_if("description", said.about);
    out_.key("security").begin_array().begin_object().key("key").begin_array();
    if (what.whose != belongs::to_caller)
      out_.string(to_string(what.needs));
    out_.end_array().end_object().end_array();
    write_parameters_of(what, said);
    if (said.body)
      write_body(what, said);
    out_.key("responses").begin_object();
    for (const auto status : said.statuses)
      write_success(status, said);
    if (said.versioned && what.method == "GET")
      out_.key("304").raw(R"({"description":"Not modified."})");
    write_refusals_of(what);
    out_.end_object().end_object();
  }

  void write_parameters_of(const route& what, const operation& said) {
    out_.key("parameters").begin_array();
    for (const auto& one : said.query) {
      out_.begin_object();
      out_.key("name").string(one.name).key("in").string("query");
      if (one.always)
        out_.key("required").boolean(true);
      out_.text_if("description", one.about);
      out_.key("schema").raw(one.schema).end_object();
    }
    if (said.page)
      for (const auto name : {"limit", "cursor"})
        out_.raw(reference_to("parameters", name));
    if (said.versioned)
      out_.raw(reference_to("parameters", what.method == "GET" ? "If-None-Match"
                                                               : "If-Match"));
    if (what.method == "POST")
      out_.raw(reference_to("parameters", "Idempotency-Key"));
    out_.end_array();
  }

  void write_body(const route& what, const operation& said) {
    out_.key("requestBody").begin_object();
    out_.key("required").boolean(!said.may_be_empty);
    out_.key("content").begin_object();
    out_.key(what.method == "PATCH" ? "application/merge-patch+json" : as_json);
    out_.begin_object().key("schema").raw(schema_of(*said.body));
    if (!said.example.empty())
      out_.key("example").raw(said.example);
    out_.end_object();
    if (said.takes_cloud_events)
      write_cloud_event_body(out_);
    out_.end_object().end_object();
  }

  void write_success(int status, const operation& said) {
    out_.key(std::to_string(status)).begin_object();
    out_.key("description").string(status == 201 ? "Created." : "Success.");
    if (said.versioned && status != 204)
      out_.key("headers").raw(
          R"({"ETag":{"description":"Version.","schema":{"type":"string"}}})");
    if (said.answer) {
      out_.key("content").begin_object().key(said.answer_type);
      out_.begin_object().key("schema").raw(
          said.page ? page_of(*said.answer, said.page_members)
                    : schema_of(*said.answer));
      out_.end_object();
      if (said.answer_type == "*/*") // which some generators skip
        out_.key("application/octet-stream")
            .raw(R"({"schema":{"type":"string","format":"binary"}})");
      out_.end_object();
    }
    out_.end_object();
  }

  /// One response for each status, which lists what it may mean.
  void write_refusals_of(const route& what) {
    std::map<int, std::vector<std::string_view>> codes;
    for (const auto& [status, code] : refusals_of(what))
      codes[status].push_back(code);
    for (const auto& [status, all] : codes) {
      std::string name;
      for (const auto code : all)
        name.append(name.empty() ? "" : ".").append(code);
      out_.key(std::to_string(status)).raw(reference_to("responses", name));
      refusals_.emplace(std::move(name), all);
    }
  }

  void write_refusals() {
    out_.key("responses").begin_object();
    for (const auto& [name, codes] : refusals_) {
      out_.key(name)
          .begin_object()
          .key("description")
          .string(describe_codes(codes));
      // Narrowing `code` in the schema would make generators write a type for
      // each status of each operation.
      out_.key("x-codes").begin_array();
      for (const auto code : codes)
        out_.string(code);
      out_.end_array();
      out_.key("content").begin_object().key("application/problem+json");
      out_.begin_object().key("schema").raw(reference_to("schemas", "Problem"));
      out_.end_object().end_object().end_object();
    }
    out_.end_object();
  }

  void write_schemas() {
    std::map<std::string_view, std::string> all;
    for (const auto& entry : routes()) {
      const auto& one = entry.spec;
      if (one.answer)
        all.emplace(one.answer->name(), one.answer->schema());
      if (one.body)
        all.emplace(one.body->name(), closed(*one.body));
    }
    out_.key("schemas").begin_object();
    write_problems(out_);
    for (const auto& [name, schema] : all)
      out_.key(name).raw(schema);
    out_.end_object();
  }

  json_writer out_;
  std::map<std::string, std::vector<std::string_view>> refusals_;
};

} // namespace

const std::string& openapi() {
  static const auto text = writer{}.write();
  return text;
}

std::vector<refusal> refusals_of(const route& what) {
  const auto& said = what.spec;
  auto out = said.refusals;
  const auto add = [&out](bool may, std::initializer_list<refusal> more) {
    if (may)
      out.insert(out.end(), more);
  };
  const bool reads = what.method == "GET";
  add(true, {{400, "bad_query"},
             {401, "unauthenticated"},
             {403, "forbidden"},
             {406, "not_acceptable"},
             {429, "rate_limited"},
             {500, "internal"},
             {503, "storage_unavailable"}});
  add(what.whose == belongs::to_filter, {{403, "tenant_mismatch"}});
  add(what.path.find('{') != what.path.npos, {{404, "not_found"}});
  add(said.page, {{400, "bad_cursor"}});
  add(!reads && what.method != "DELETE", {{415, "unsupported_media_type"}});
  add(said.body != nullptr, {{400, "malformed_json"},
                             {413, "payload_too_large"},
                             {422, "validation_failed"}});
  add(what.method == "POST" && !said.deduplicates,
      {{409, "idempotency_in_progress"},
       {409, "idempotency_answer_lost"},
       {422, "idempotency_key_reused"},
       {422, "validation_failed"}});
  add(said.versioned && !reads, {{412, "precondition_failed"}});
  const auto key = [](const refusal& one) {
    return std::tie(one.status, one.code);
  };
  std::ranges::sort(out, {}, key);
  const auto same = [&](const refusal& one, const refusal& other) {
    return key(one) == key(other);
  };
  out.erase(std::unique(out.begin(), out.end(), same), out.end());
  return out;
}

} // namespace postrider::api
