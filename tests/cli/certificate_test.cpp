// The certificate's end, which somebody is to be told of in time.
#include <doctest/doctest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "server/settings_check.hpp"

namespace certificate_test {

using usher::cli::end_of_certificate;

namespace {

// Of 2026-12-20, for one day.
constexpr const char* pem = R"(-----BEGIN CERTIFICATE-----
MIIBkTCCATegAwIBAgIUaCe1MLb30GmuBihwNkWNl0y6ksQwCgYIKoZIzj0EAwIw
HjEcMBoGA1UEAwwTdGlja2V0cy5leGFtcGxlLmNvbTAeFw0yNjEyMjAwOTI3NTZa
Fw0yNjEyMjEwOTI3NTZaMB4xHDAaBgNVBAMME3RpY2tldHMuZXhhbXBsZS5jb20w
WTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS3p3gQSx2rnN6YPYFvIAFILGff501R
iVXOrUYV+HJTEn7jzpfPg62uYyFj0zEiu0q6yHDSsxV8Op4BwODPS4BPo1MwUTAd
BgNVHQ4EFgQU2Z3BbAZET6OisLNjCkT02/qxKhwwHwYDVR0jBBgwFoAU2Z3BbAZE
T6OisLNjCkT02/qxKhwwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBF
AiBZp2H66Dgr2izE42/Tj84Hh7fDjV78H72s6cTB5F7NowIhALGSLvl0O5S/l3De
h3d2dioEbEPQoB+mPRs1g+orN3lq
-----END CERTIFICATE-----
)";
constexpr std::int64_t ends_s = 1'797'845'276;

}  // namespace

TEST_CASE("a certificate says when it ends; what is none has no end") {
  const auto file =
      std::filesystem::temp_directory_path() / ("usher-" + std::to_string(::getpid()) + ".pem");
  std::ofstream{file} << pem;
  CHECK(end_of_certificate(file) == ends_s);
  std::ofstream{file} << "no certificate";
  CHECK(end_of_certificate(file) == 0);
  std::filesystem::remove(file);
  CHECK(end_of_certificate(file) == 0);
}

}  // namespace certificate_test
