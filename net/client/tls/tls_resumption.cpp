#include "net/client/tls/tls_resumption.hpp"

#include <openssl/asn1.h>
#include <openssl/ssl.h>

#include <algorithm>
#include <ctime>
#include <utility>
#include <vector>

namespace postrider::net::client {

namespace {

using wall_clock = std::chrono::system_clock;

/// The session in DER without the server's certificate, which a resumed
/// handshake does not need and OpenSSL 3.0 takes 200 µs to decode. There is no
/// function that removes it. Empty on failure.
std::string serialize_session(SSL_SESSION* session) {
  constexpr int certificate_tag = 3;
  const int size = i2d_SSL_SESSION(session, nullptr);
  if (size <= 0)
    return {};
  std::vector<unsigned char> whole(static_cast<std::size_t>(size));
  auto* out = whole.data();
  i2d_SSL_SESSION(session, &out);
  const unsigned char* at = whole.data();
  const unsigned char* const end = at + size;
  long length = 0;
  int tag = 0;
  int tag_class = 0;
  const auto read_header = [&] {
    constexpr int failed = 0x80;
    return (ASN1_get_object(&at, &length, &tag, &tag_class, end - at) & failed)
           == 0;
  };
  if (!read_header())
    return {};
  std::string fields;
  while (at < end) {
    const auto* const field = at;
    if (!read_header())
      return {};
    at += length;
    if (tag_class != V_ASN1_CONTEXT_SPECIFIC || tag != certificate_tag)
      fields.append(field, at);
  }
  out = whole.data();
  ASN1_put_object(&out, 1, static_cast<int>(fields.size()), V_ASN1_SEQUENCE,
                  V_ASN1_UNIVERSAL);
  fields.insert(fields.begin(), whole.data(), out);
  fields.shrink_to_fit();
  return fields;
}

/// When the first certificate of a full handshake expires, ours included, or
/// `latest` if that is earlier. In the past if no chain was verified.
wall_clock::time_point first_expiry(SSL* tls, wall_clock::time_point latest) {
  // In seconds: the clock's own unit overflows for certificates of year 9999.
  auto first = wall_clock::to_time_t(latest);
  const auto include = [&](const X509* certificate) {
    std::tm expiry{};
    const bool known =
        ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &expiry) == 1;
    first = known ? std::clamp<std::time_t>(timegm(&expiry), 0, first) : 0;
  };
  const auto* chain =
      reinterpret_cast<const OPENSSL_STACK*>(SSL_get0_verified_chain(tls));
  if (OPENSSL_sk_num(chain) <= 0)
    return {};
  for (int i = 0; i < OPENSSL_sk_num(chain); ++i)
    include(static_cast<const X509*>(OPENSSL_sk_value(chain, i)));
  if (const auto* ours = SSL_get_certificate(tls))
    include(ours);
  return wall_clock::from_time_t(first);
}

} // namespace

tls_resumption::tls_resumption(std::shared_ptr<tls_session_cache> cache,
                               std::string key)
    : cache_{std::move(cache)}, key_{std::move(key)} {}

void tls_resumption::offer(ssl_st* tls) {
  const auto found = cache_->take(key_, began_);
  if (!found)
    return;
  // A copy for each connection: OpenSSL invalidates the session of one that
  // ends without close_notify.
  const auto* bytes =
      reinterpret_cast<const unsigned char*>(found->bytes.data());
  const std::unique_ptr<SSL_SESSION, decltype(&SSL_SESSION_free)> session{
      d2i_SSL_SESSION(nullptr, &bytes, static_cast<long>(found->bytes.size())),
      SSL_SESSION_free};
  if (!session || SSL_set_session(tls, session.get()) != 1)
    return;
  offered_ = found->serial;
  offered_until_ = found->verified_until;
}

void tls_resumption::conclude(bool resumed) {
  if (offered() && !resumed)
    cache_->reject(key_, offered_);
}

void tls_resumption::store(ssl_st* tls, ssl_session_st* session) {
  // A resumed connection only replaces the ticket it used, so the number of
  // tickets follows the number of concurrent handshakes.
  const bool resumed = SSL_session_reused(tls) == 1;
  if (stored_ >= (resumed ? 1 : 2) || SSL_SESSION_is_resumable(session) != 1)
    return;
  ++stored_;
  const auto now = wall_clock::now();
  tls_session kept;
  kept.single_use = SSL_version(tls) >= TLS1_3_VERSION;
  kept.verified_until =
      resumed ? offered_until_ : first_expiry(tls, began_ + max_lifetime);
  kept.expires = kept.verified_until;
  // Zero means "unspecified" in TLS 1.2, and "discard" in TLS 1.3.
  const std::chrono::seconds hint{
      SSL_SESSION_get_ticket_lifetime_hint(session)};
  if (kept.single_use || hint.count() > 0)
    kept.expires = std::min(kept.expires, now + hint);
  kept.bytes = serialize_session(session);
  if (!kept.bytes.empty())
    cache_->put(key_, std::move(kept), now);
}

void tls_resumption::suspend() {
  cache_->suspend(key_, wall_clock::now() + suspension);
}

} // namespace postrider::net::client
