#include "base/host_port.hpp"

#include <doctest/doctest.h>

#include <string>

namespace host_port_test {

using namespace usher;
using namespace std::string_literals;

TEST_CASE("a place is a host and a port, with brackets around an address of IPv6") {
  CHECK(host_port("127.0.0.1:3000") == HostPort{"127.0.0.1", 3000});
  CHECK(host_port("localhost:0") == HostPort{"localhost", 0});
  CHECK(host_port("usher_shop-1:65535") == HostPort{"usher_shop-1", 65535});  // of a container
  CHECK(host_port("[fe80::1]:80") == HostPort{"fe80::1", 80});
  CHECK(host_port("[::ffff:127.0.0.1]:80") == HostPort{"::ffff:127.0.0.1", 80});
  for (const std::string text : {"127.0.0.1:3000", "[fe80::1]:80", "shop.example:1"})
    CHECK(host_port(text)->text() == text);
}

TEST_CASE("what is no place is not read as another one") {
  for (const std::string& text :
       {""s,           ":"s,        ":80"s,         "host"s,           "host:"s,
        "host:x"s,     "host:80x"s, "host:-1"s,     "host:+1"s,        "host: 80"s,
        "host:65536"s, "ho st:80"s, "::1:80"s,      "[::1]"s,          "[::1:80"s,
        "[g]:80"s,     "[]:80"s,    "[::1\0x]:80"s, "[127.0.0.1]:80"s, "http://host:80"s,
        "a/b:80"s}) {
    CAPTURE(text);
    CHECK_FALSE(host_port(text));
  }
}

TEST_CASE("an address of the web has its scheme's port unless it says another one") {
  CHECK(base_url("http://shop.example") == BaseUrl{false, {"shop.example", 80}});
  CHECK(base_url("https://[fd00::a]") == BaseUrl{true, {"fd00::a", 443}});
  CHECK(base_url("https://[::1]:3000") == BaseUrl{true, {"::1", 3000}});
  for (const auto* text : {"shop.example", "ftp://shop.example", "http://", "http://a/",
                           "http://a/b", "http://a:b", "http://u@a", "http://::1"}) {
    CAPTURE(text);
    CHECK_FALSE(base_url(text));
  }
}

TEST_CASE("people leave the scheme out, write it in capitals, and end with a slash") {
  CHECK(completed_url("shop.example:3000") == "http://shop.example:3000");
  CHECK(completed_url("HTTPS://Shop.example//") == "https://Shop.example");
}

}  // namespace host_port_test
