#include "targets/sqs/batch_sender.hpp"

#include "core/json/json_writer.hpp"
#include "net/http_client.hpp"
#include "targets/sqs/entry.hpp"
#include "targets/sqs/queue.hpp"
#include "targets/sqs/response.hpp"
#include "targets/sqs/signature_v4.hpp"

#include <map>
#include <utility>

namespace postrider::targets::sqs {

namespace {

/// Jobs of one endpoint under one lease.
struct batch {
  std::chrono::steady_clock::time_point started;
  std::vector<attempt_job> jobs = {};
  std::size_t size = 0;
};

net::http_request batch_request(const attempt_job& like,
                                const std::vector<std::string>& entries) {
  const auto& settings = *like.to->broker;
  api::json_writer json;
  json.begin_object().key("QueueUrl").string(queue_url(settings));
  json.key("Entries").begin_array();
  for (const auto& each : entries)
    json.raw(each);
  auto body =
      std::make_shared<const std::string>(json.end_array().end_object().take());

  auto server = settings.servers.front();
  server.target = "/";
  const auto now = std::chrono::floor<std::chrono::seconds>(
      std::chrono::system_clock::now());
  std::vector<header> fields{{"content-type", "application/x-amz-json-1.0"},
                             {"host", server.authority()},
                             {"x-amz-date", amz_date(now)}};
  if (auto token = member_or(settings.auth, "session_token"); !token.empty())
    fields.push_back({"x-amz-security-token", std::move(token)});
  fields.push_back({"x-amz-target", "AmazonSQS.SendMessageBatch"});
  header_lines headers;
  for (const auto& [name, value] : fields)
    if (name != "host") // the client writes it
      headers.add(name, value);
  headers.add("user-agent", like.headers.find("user-agent"));
  headers.add("authorization",
              sign_post({member_or(settings.auth, "access_key_id"),
                         member_or(settings.auth, "secret_access_key"),
                         region_of(settings), "sqs"},
                        fields, *body, now));
  return {.target = std::move(server),
          .headers = std::move(headers),
          .body = std::move(body),
          .connect_timeout = like.connect_timeout,
          .timeout = like.timeout,
          .begin_before = like.begin_before,
          .extras = like.to->extras,
          .abort_after = like.abort_after,
          .whole_answer = true,
          .tenant = like.to->tenant};
}

void fail_unfinished(batch& sent, const std::exception& error) {
  for (auto& job : sent.jobs)
    if (job.done)
      finish(job, sent.started, attempt_error::internal, error.what());
}

void post_batch(net::http_client& loop, batch ready,
                const std::vector<std::string>& entries);

void accept_response(net::http_client& loop, batch& sent,
                     const attempt_result& response) {
  std::vector<std::string> ids;
  ids.reserve(sent.jobs.size());
  for (const auto& job : sent.jobs)
    ids.emplace_back(job.headers.find("webhook-id"));
  auto result = read_response(response, ids, sent.jobs[0].to->broker->auth);
  for (std::size_t i = 0; i < ids.size(); ++i) {
    auto& job = sent.jobs[i];
    if (!result.rejected_together || ids.size() == 1) {
      auto& [error, detail] = result.entries[i];
      finish(job, sent.started, error, std::move(detail));
      continue;
    }
    const std::vector entries{encode_entry(job).json};
    batch alone{sent.started};
    alone.jobs.push_back(std::exchange(job, {}));
    post_batch(loop, std::move(alone), entries);
  }
}

void post_batch(net::http_client& loop, batch ready,
                const std::vector<std::string>& entries) {
  const auto sent = std::make_shared<batch>(std::move(ready));
  try {
    loop.send(batch_request(sent->jobs.front(), entries),
              [&loop, sent](const attempt_result& response) {
                try {
                  accept_response(loop, *sent, response);
                } catch (const std::exception& error) {
                  fail_unfinished(*sent, error);
                }
              });
  } catch (const std::exception& error) {
    fail_unfinished(*sent, error);
  }
}

} // namespace

batch_sender::batch_sender(std::shared_ptr<net::http_client> loop)
    : loop_{std::move(loop)} {}

void batch_sender::send(std::vector<attempt_job> jobs) {
  struct unsent {
    batch ready;
    std::vector<std::string> entries = {};
  };
  const auto now = std::chrono::steady_clock::now();
  std::map<std::pair<const void*, const void*>, unsent> open;
  const auto flush = [&](unsent& next) {
    auto full = std::exchange(next, {{now}});
    post_batch(*loop_, std::move(full.ready), full.entries);
  };
  for (auto& job : jobs) {
    if (!job.headers.fault().empty()) {
      finish(job, now, attempt_error::internal, job.headers.fault());
      continue;
    }
    auto [json, size] = encode_entry(job);
    if (size > max_message_bytes) {
      finish(job, now, attempt_error::broker_rejected,
             "the message has " + std::to_string(size)
                 + " bytes with its attributes; SQS allows 1 MiB");
      continue;
    }
    auto& next =
        open.try_emplace({job.to.get(), job.begin_before.get()}, unsent{{now}})
            .first->second;
    if (next.entries.size() == max_batch_entries
        || (!next.entries.empty() && next.ready.size + size > max_batch_bytes))
      flush(next);
    next.ready.jobs.push_back(std::move(job));
    next.ready.size += size;
    next.entries.push_back(std::move(json));
  }
  for (auto& [key, next] : open)
    flush(next);
}

void batch_sender::stop() {
  loop_->stop();
}

} // namespace postrider::targets::sqs
