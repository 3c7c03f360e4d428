#include "targets/sqs/batch_sender.hpp"

#include "core/json/json_writer.hpp"
#include "net/http_client.hpp"
#include "targets/sqs/entry.hpp"
#include "targets/sqs/queue.hpp"
#include "targets/sqs/request.hpp"
#include "targets/sqs/response.hpp"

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
  auto out = signed_request(settings, "SendMessageBatch",
                            json.end_array().end_object().take());
  out.headers.add("user-agent", like.headers.find("user-agent"));
  out.connect_timeout = like.connect_timeout;
  out.timeout = like.timeout;
  out.begin_before = like.begin_before;
  out.extras = like.to->extras;
  out.abort_after = like.abort_after;
  out.whole_answer = true;
  out.tenant = like.to->tenant;
  return out;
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
