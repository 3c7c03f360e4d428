#pragma once

#include "core/crypto/secret_box.hpp"
#include "core/endpoint_extras.hpp"
#include "core/model.hpp"
#include "store/pg/member_json.hpp"

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::store {

/// Puts together what the sealed rows of one endpoint say. One that can't be
/// signed or sent as it should be is left without a target; one whose rows no
/// key at hand opens is locked.
class endpoint_secrets {
public:
  /// Without a box everything is locked.
  endpoint_secrets(std::shared_ptr<endpoint> of, const secret_box* box);

  /// A row of `endpoint_secret`, newest first, with the time left to it.
  void add(std::string_view kind, std::string_view sealed,
           std::optional<std::chrono::milliseconds> left);
  /// Compiles the column `template` with its credentials, after every `add`.
  void use_template(std::string_view stored);
  /// Takes the column `ca_certificate`.
  void trust(std::string_view authorities);
  /// `signature` and `certificate` as the endpoint's columns have them.
  void finish(std::string_view signature, std::string_view certificate);

  const std::shared_ptr<endpoint>& of() const { return of_; }

private:
  void add_opened(std::string_view kind, std::string bytes,
                  std::optional<std::chrono::sys_seconds> until);
  void hide(const std::string& value);
  bool fill_in_headers();
  bool choose(std::string_view signature);
  bool identify(std::string_view certificate);

  std::shared_ptr<endpoint> of_;
  const secret_box* box_;
  std::shared_ptr<endpoint_extras> extras_;
  text_members headers_;
  std::string certificate_key_;
  std::string template_credentials_;
  bool had_keys_ = false; ///< live or not, that are shared with the receiver
};

} // namespace postrider::store
