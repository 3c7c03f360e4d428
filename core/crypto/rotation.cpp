#include "core/crypto/rotation.hpp"

#include <algorithm>

namespace postrider {

namespace {

/// "A carries" or "A and B each carry"; empty if there is no such header.
std::string single_signature_headers(const signature_scheme& scheme,
                                     bool prefer_oldest) {
  std::string names;
  int count = 0;
  for (const auto& header : scheme.headers)
    if (header.separator.empty() && header.prefers_oldest == prefer_oldest)
      names += (count++ == 0 ? "" : " and ") + header.name;
  return count == 0 ? "" : names + (count == 1 ? " carries" : " each carry");
}

} // namespace

bool honours_grace_period(const signature_scheme& scheme) {
  return scheme.v1 || scheme.headers.empty()
         || std::ranges::any_of(scheme.headers, [](const auto& header) {
              return !header.separator.empty() || header.prefers_oldest;
            });
}

std::vector<api::fault> rotation_warnings(const signature_scheme& scheme) {
  std::vector<api::fault> out;
  if (const auto headers = single_signature_headers(scheme, false);
      !headers.empty())
    out.push_back(
        {"/grace_seconds", "no_grace_period",
         headers
             + " only one signature, so the new secret replaces the old one "
               "there at once, without a grace period. A receiver that "
               "verifies it rejects messages until it has the new secret"});
  if (const auto headers = single_signature_headers(scheme, true);
      !headers.empty())
    out.push_back(
        {"/grace_seconds", "new_secret_delayed",
         headers
             + " only one signature, and with rotation=oldest the old secret "
               "signs there until the grace period ends. A receiver that "
               "verifies it must accept both secrets until then"});
  return out;
}

} // namespace postrider
