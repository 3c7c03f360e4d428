#include "store/secrets/endpoint_secrets.hpp"

#include "core/crypto/redaction.hpp"
#include "core/crypto/stored_identity.hpp"
#include "core/http/header_names.hpp"
#include "core/http/receiver_auth.hpp"
#include "core/template/header_values.hpp"
#include "store/secrets/sealed_kinds.hpp"

#include <map>
#include <utility>

namespace postrider::store {

using namespace std::chrono;

namespace {

constexpr std::string_view usual_signature = "v1";

template <class Key>
void add_to(std::vector<Key>& keys, Key key, std::optional<sys_seconds> until) {
  if (until)
    key.expire(*until);
  keys.push_back(std::move(key));
}

/// Shorter than anything that was ever sealed: no master key will open it.
bool is_scrap(std::string_view sealed) {
  constexpr std::size_t around = 1 + 4 + 12 + 16; // as core/crypto/secret_box.hpp says
  return sealed.size() <= around;
}

/// Endpoints with one profile have the same template. A single copy saves
/// memory and stays in the CPU's cache. Remembers up to 64 for each thread.
auto shared_template(std::string_view text) {
  thread_local std::map<std::string,
                        std::shared_ptr<const templates::request_template>>
      recent;
  if (recent.size() == 64)
    recent.clear();
  auto& compiled = recent[std::string{text}];
  if (!compiled)
    compiled =
        std::make_shared<templates::request_template>(templates::compile(text));
  return compiled;
}

} // namespace

endpoint_secrets::endpoint_secrets(std::shared_ptr<endpoint> of,
                                   const secret_box* box)
    : of_{std::move(of)}, box_{box} {}

void endpoint_secrets::add(std::string_view kind, std::string_view sealed,
                           std::optional<milliseconds> left) {
  had_keys_ |= kind == kinds::v1 || kind == kinds::text;
  if (left && *left <= 0ms)
    return;
  if (is_scrap(sealed))
    return;
  if (!box_ || !box_->knows(sealed)) {
    of_->locked = true;
    return;
  }
  std::optional<sys_seconds> until;
  if (left) // on the clock that signs, whatever the database's shows
    until = ceil<seconds>(system_clock::now() + *left);
  if (auto bytes = box_->open(sealed, sealing_context(of_->public_id, kind)))
    add_opened(kind, *std::move(bytes), until);
}

void endpoint_secrets::add_opened(std::string_view kind, std::string bytes,
                                  std::optional<sys_seconds> until) {
  if (kind == kinds::headers) {
    headers_ = parse_members(bytes);
    return;
  }
  if (kind == kinds::request_template) {
    template_credentials_ = std::move(bytes);
    return;
  }
  if (kind == kinds::certificate) {
    certificate_key_ = std::move(bytes);
    return;
  }
  if (kind == kinds::v1 || kind == kinds::text) {
    if (auto key = signing_key_of(kind, bytes))
      add_to(of_->keys, std::get<signing_key>(*std::move(key)), until);
    return;
  }
  if (!extras_)
    extras_ = std::make_shared<endpoint_extras>();
  if (kind == kinds::v1a) {
    if (auto key = ed25519_key::from_seed(bytes))
      add_to(extras_->asymmetric, *std::move(key), until);
  } else if (const auto members = parse_members(bytes);
             kind == kinds::auth && !refuse_auth(members)) {
    if (of_->broker) {
      auto broker = std::make_shared<broker_settings>(*of_->broker);
      broker->auth = members;
      of_->broker = std::move(broker);
    } else {
      use_auth(members, of_->tenant, *extras_);
    }
    for (const auto& [name, value] : members)
      if (hides_value(name, members))
        hide(value);
    hide(extras_->authorization);
  }
}

void endpoint_secrets::hide(const std::string& value) {
  for (const auto part : secret_parts(value))
    of_->hidden.emplace_back(part);
}

bool endpoint_secrets::fill_in_headers() {
  for (auto& [name, value] : of_->headers) {
    if (!is_secret_header(name))
      continue;
    // One that is older than the sealing of headers stands there itself.
    const auto place = headers_.find(name);
    if (value == masked_value && place == headers_.end())
      return false;
    if (value == masked_value)
      value = place->second;
    hide(value);
  }
  return true;
}

void endpoint_secrets::use_template(std::string_view stored) {
  if (stored.empty())
    return;
  if (stored.find(masked_value) == std::string_view::npos
      && templates::mask_credentials(stored) == stored) {
    of_->compiled_template = shared_template(stored);
    return;
  }
  auto compiled = std::make_shared<templates::request_template>();
  if (const auto text =
          templates::restore_credentials(stored, template_credentials_))
    *compiled = templates::compile(*text);
  else
    compiled->defect = "the template's credentials cannot be decrypted";
  for (const auto& field : compiled->headers)
    if (holds_credential(field))
      for (const auto& piece : fixed_text(field.text))
        hide(piece);
  of_->compiled_template = std::move(compiled);
}

void endpoint_secrets::trust(std::string_view authorities) {
  if (authorities.empty())
    return;
  if (!extras_)
    extras_ = std::make_shared<endpoint_extras>();
  extras_->authorities = std::make_shared<const ca_bundle>(
      stored_ca_bundle(authorities, of_->tenant));
}

bool endpoint_secrets::choose(std::string_view signature) {
  auto read = parse_signature_scheme(signature);
  auto* scheme = std::get_if<signature_scheme>(&read);
  if (!scheme)
    return false;
  if (!scheme->uses_secret()) {
    of_->keys.clear();
    had_keys_ = false;
  }
  if (!of_->keys.empty() && scheme->key_error(of_->keys.front().text()))
    return false;
  extras_->scheme = std::move(*scheme);
  return !extras_->scheme.v1a || !extras_->asymmetric.empty();
}

bool endpoint_secrets::identify(std::string_view certificate) {
  if (certificate.empty())
    return true;
  // Whether it is still valid is for the receiver to say.
  if (certificate_key_.empty())
    return false;
  extras_->identity = std::make_shared<const client_identity>(
      stored_client_identity(certificate, certificate_key_, of_->tenant));
  return true;
}

void endpoint_secrets::finish(std::string_view signature,
                              std::string_view certificate) {
  bool good = fill_in_headers();
  if (extras_ || signature != usual_signature || !certificate.empty()) {
    if (!extras_)
      extras_ = std::make_shared<endpoint_extras>();
    good = choose(signature) && identify(certificate) && good;
    of_->extras = std::move(extras_);
  }
  // Unsigned is worse than late: the receiver could not tell it from a forgery.
  good = good && !(had_keys_ && of_->keys.empty());
  if (!good && !of_->locked)
    of_->target.reset();
}

} // namespace postrider::store
