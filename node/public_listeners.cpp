#include "node/public_listeners.hpp"

#include "node/server_settings.hpp"

namespace postrider::app {

public_listeners::public_listeners(const config::config& settings,
                                   const api::live_api& calls) {
  if (settings.node.role == "worker")
    return;
  api_ = std::make_unique<net::http_server>(api_listener(settings),
                                            calls.handler());
  if (!settings.incoming.address.empty())
    incoming_ = std::make_unique<net::http_server>(incoming_listener(settings),
                                                   calls.incoming_handler());
}

std::vector<net::http_server*> public_listeners::servers() const {
  std::vector<net::http_server*> out{api_.get(), incoming_.get()};
  std::erase(out, nullptr);
  return out;
}

void public_listeners::start() {
  for (auto* server : servers())
    server->start();
}

void public_listeners::stop() {
  for (auto* server : servers())
    server->stop();
}

void public_listeners::apply(const net::http_server_options& options) {
  for (auto* server : servers())
    server->apply(options);
}

std::vector<actors::named_loop> public_listeners::loops() const {
  std::vector<actors::named_loop> out;
  for (const auto* server : servers())
    for (const auto* loop : server->meters())
      out.push_back({server == api_.get() ? "api" : "incoming", loop});
  return out;
}

} // namespace postrider::app
