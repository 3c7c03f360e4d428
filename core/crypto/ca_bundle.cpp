#include "core/crypto/ca_bundle.hpp"

#include "core/crypto/pem.hpp"
#include "core/crypto/signature.hpp"

namespace postrider {

namespace {

constexpr std::string_view certificate_marker_end = "CERTIFICATE-----";

/// Reduces the text to printable ASCII, and puts each marker on its own line.
/// A backslash is never part of PEM, so it comes from a JSON or shell string.
std::string restore_pem_lines(std::string_view text) {
  constexpr std::string_view end_marker = "-----END ";
  std::string out;
  bool escaped = false;
  for (const char c : text) {
    if (c == '\n' || c == '\r' || (escaped && (c == 'n' || c == 'r')))
      out += '\n';
    else if (c >= ' ' && c <= '~' && c != '\\' && !(escaped && c == 't'))
      out += c;
    escaped = c == '\\';
    if (out.ends_with(certificate_marker_end))
      out += '\n';
    else if (out.ends_with(end_marker) && c == ' ')
      out.insert(out.size() - end_marker.size(), 1, '\n');
  }
  return out;
}

/// Two for each certificate.
std::size_t count_certificate_markers(std::string_view text) {
  std::size_t count = 0;
  for (auto at = text.find(certificate_marker_end); at != text.npos;
       at = text.find(certificate_marker_end, at + 1))
    ++count;
  return count;
}

std::string larger_than_kib(std::size_t limit) {
  return "is larger than " + std::to_string(limit / 1024)
         + " KiB: include only the CA that issued the receiver's certificate";
}

} // namespace

std::variant<ca_bundle, std::string> read_ca_bundle(std::string_view pem,
                                                    std::string_view owner) {
  if (pem.size() > ca_bundle::max_input_size)
    return larger_than_kib(ca_bundle::max_size);
  const auto text = restore_pem_lines(pem);
  if (text.find("PRIVATE KEY-----") != text.npos)
    return "contains a private key: give only certificates";
  const auto markers = count_certificate_markers(text);
  if (markers > 2 * ca_bundle::max_certificates)
    return "has more than " + std::to_string(ca_bundle::max_certificates)
           + " certificates: include only the CA that issued the receiver's "
             "certificate";
  // Only the original bytes show that a file is binary.
  if (auto error = pem::chain_error(markers == 0 ? pem : text))
    return std::move(*error);
  const auto certificates = pem::read_chain(text);
  // OpenSSL skips a block whose first line is missing.
  if (certificates.empty() || markers != 2 * certificates.size())
    return "contains a damaged or truncated certificate";
  const auto canonical = pem::write_chain(certificates);
  if (canonical.size() > ca_bundle::max_size)
    return larger_than_kib(ca_bundle::max_size);
  return stored_ca_bundle(canonical, owner);
}

ca_bundle stored_ca_bundle(std::string_view pem, std::string_view owner) {
  return {.pem = std::string{pem},
          .id = sha256(std::string{owner}.append(1, '\0').append(pem))};
}

} // namespace postrider
