// Reads when a certificate expires.
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <cstdio>
#include <ctime>
#include <memory>

#include "server/settings_check.hpp"

namespace usher::cli {

std::int64_t end_of_certificate(const std::string& path) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> file{
      std::fopen(path.c_str(), "re"), [](std::FILE* open) { return open ? std::fclose(open) : 0; }};
  if (!file) return 0;
  const std::unique_ptr<X509, void (*)(X509*)> certificate{
      PEM_read_X509(file.get(), nullptr, nullptr, nullptr), X509_free};
  std::tm end{};
  if (!certificate || ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &end) != 1) return 0;
  return ::timegm(&end);
}

}  // namespace usher::cli
