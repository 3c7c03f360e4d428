#include "bench/load/scenarios/https/certificate_authority.hpp"

#include <fmt/format.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>
#include <openssl/x509v3.h>

#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

using key_pointer = std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)>;
using x509_pointer = std::unique_ptr<X509, decltype(&X509_free)>;
using x509_extensions = std::vector<std::pair<int, std::string>>;

void require_openssl(bool done) {
  if (!done)
    throw std::runtime_error{"OpenSSL cannot create the test certificates"};
}

template <class Object>
auto owned(Object* made, void (*release)(Object*)) {
  require_openssl(made != nullptr);
  return std::unique_ptr<Object, void (*)(Object*)>{made, release};
}

auto prime_of_group(const std::string& group) {
  const auto context = owned(EVP_PKEY_CTX_new_from_name(nullptr, "DH", nullptr),
                             EVP_PKEY_CTX_free);
  EVP_PKEY* made = nullptr;
  EVP_PKEY_paramgen_init(context.get());
  require_openssl(EVP_PKEY_CTX_set_group_name(context.get(), group.c_str())
                  == 1);
  EVP_PKEY_paramgen(context.get(), &made);
  BIGNUM* prime = nullptr;
  EVP_PKEY_get_bn_param(owned(made, EVP_PKEY_free).get(), "p", &prime);
  return owned(prime, BN_free);
}

key_pointer rsa_of_published_primes(int bits) {
  const auto p = prime_of_group(fmt::format("modp_{}", bits / 2));
  const auto q = prime_of_group(fmt::format("ffdhe{}", bits / 2));
  const auto pool = owned(BN_CTX_new(), BN_CTX_free);
  const auto fields = owned(OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free);
  auto* work = pool.get();
  BN_CTX_start(work);
  const auto number = [&](const auto& compute) {
    auto* made = BN_CTX_get(work);
    require_openssl(made != nullptr && compute(made));
    return made;
  };
  const auto minus_one = [&](const BIGNUM* a) {
    return number([&](auto* to) { return BN_sub(to, a, BN_value_one()); });
  };
  const auto product = [&](const BIGNUM* a, const BIGNUM* b) {
    return number([&](auto* to) { return BN_mul(to, a, b, work); });
  };
  const auto inverse = [&](const BIGNUM* a, const BIGNUM* modulus) {
    return number(
        [&](auto* to) { return BN_mod_inverse(to, a, modulus, work); });
  };
  const auto* e = number([](auto* to) { return BN_set_word(to, RSA_F4); });
  const std::pair<const char*, const BIGNUM*> parts[] = {
      {"n", product(p.get(), q.get())},
      {"e", e},
      {"d", inverse(e, product(minus_one(p.get()), minus_one(q.get())))},
      {"rsa-factor1", p.get()},
      {"rsa-factor2", q.get()},
      {"rsa-exponent1", inverse(e, minus_one(p.get()))},
      {"rsa-exponent2", inverse(e, minus_one(q.get()))},
      {"rsa-coefficient1", inverse(q.get(), p.get())}};
  for (const auto& [name, value] : parts)
    require_openssl(OSSL_PARAM_BLD_push_BN(fields.get(), name, value) == 1);
  const auto all =
      owned(OSSL_PARAM_BLD_to_param(fields.get()), OSSL_PARAM_free);
  const auto context = owned(
      EVP_PKEY_CTX_new_from_name(nullptr, "RSA", nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* key = nullptr;
  EVP_PKEY_fromdata_init(context.get());
  EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, all.get());
  return owned(key, EVP_PKEY_free);
}

struct certified_key {
  key_pointer key{EVP_RSA_gen(2048U), EVP_PKEY_free};
  x509_pointer certificate{nullptr, X509_free};
};

/// Replaces the certificate of `subject`, which may be its own issuer.
void certify(certified_key& subject, const certified_key& issuer,
             const std::string& name, long serial, x509_extensions extensions) {
  subject.certificate.reset(X509_new());
  auto* made = subject.certificate.get();
  require_openssl(made != nullptr && subject.key != nullptr);
  X509_set_version(made, X509_VERSION_3);
  ASN1_INTEGER_set(X509_get_serialNumber(made), serial);
  X509_time_adj_ex(X509_getm_notBefore(made), -1, 0, nullptr);
  X509_time_adj_ex(X509_getm_notAfter(made), 30, 0, nullptr);
  X509_set_pubkey(made, subject.key.get());
  X509_NAME_add_entry_by_txt(
      X509_get_subject_name(made), "CN", MBSTRING_ASC,
      reinterpret_cast<const unsigned char*>(name.c_str()), -1, -1, 0);
  X509_set_issuer_name(made, X509_get_subject_name(issuer.certificate.get()));
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer.certificate.get(), made, nullptr, nullptr, 0);
  extensions.emplace_back(NID_subject_key_identifier, "hash");
  extensions.emplace_back(NID_authority_key_identifier, "keyid");
  for (const auto& [id, value] : extensions) {
    auto* extension = X509V3_EXT_conf_nid(nullptr, &context, id, value.c_str());
    require_openssl(extension != nullptr);
    X509_add_ext(made, extension, -1);
    X509_EXTENSION_free(extension);
  }
  require_openssl(X509_sign(made, issuer.key.get(), EVP_sha256()) > 0);
}

std::string write_pem(const auto& write) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> out{BIO_new(BIO_s_mem()),
                                                      BIO_free};
  require_openssl(out != nullptr && write(out.get()) == 1);
  char* text = nullptr;
  const auto size = BIO_get_mem_data(out.get(), &text);
  return {text, static_cast<std::size_t>(size)};
}

std::string certificate_pem(const certified_key& of) {
  return write_pem(
      [&](BIO* out) { return PEM_write_bio_X509(out, of.certificate.get()); });
}

std::string key_pem(const certified_key& of) {
  return write_pem([&](BIO* out) {
    return PEM_write_bio_PrivateKey(out, of.key.get(), nullptr, nullptr, 0,
                                    nullptr, nullptr);
  });
}

} // namespace

struct certificate_authority::state {
  certified_key root;
  certified_key intermediate;
  certified_key server;
  long serial = 0;
};

certificate_authority::certificate_authority()
    : state_{std::make_unique<state>()} {
  const x509_extensions authority{{NID_basic_constraints, "critical,CA:TRUE"},
                                  {NID_key_usage, "critical,keyCertSign"}};
  certify(state_->root, state_->root, "Benchmark root", ++state_->serial,
          authority);
  certify(state_->intermediate, state_->root, "Benchmark intermediate",
          ++state_->serial, authority);
}

certificate_authority::~certificate_authority() = default;

std::string certificate_authority::root() const {
  return certificate_pem(state_->root);
}

std::string certificate_authority::server_key() const {
  return key_pem(state_->server);
}

std::string
certificate_authority::issue(const std::vector<std::string>& addresses) {
  certify(state_->server, state_->intermediate, "Benchmark receiver",
          ++state_->serial,
          {{NID_basic_constraints, "critical,CA:FALSE"},
           {NID_key_usage, "critical,digitalSignature,keyEncipherment"},
           {NID_ext_key_usage, "serverAuth"},
           {NID_subject_alt_name,
            fmt::format("IP:{}", fmt::join(addresses, ",IP:"))}});
  return certificate_pem(state_->server)
         + certificate_pem(state_->intermediate);
}

std::pair<std::string, std::string>
certificate_authority::issue_client(int bits) {
  certified_key client{.key = rsa_of_published_primes(bits)};
  certify(client, state_->intermediate, "Benchmark client", ++state_->serial,
          {{NID_ext_key_usage, "clientAuth"}});
  return {certificate_pem(client), key_pem(client)};
}

} // namespace postrider::app
