#include "server/settings_check.hpp"

#include <httplib.h>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <cstdlib>
#include <fstream>

#include "http/front/client_address.hpp"
#include "http/front/net/tls.hpp"
#include "server/data_directory.hpp"
#include "server/settings.hpp"

namespace usher::cli {
namespace {

namespace fs = std::filesystem;

// Includes the sockets that a service manager passes on, which start at descriptor 3.
bool listens_beyond_loopback(const Config& config) {
  asio::error_code error;
  const char* const passed = std::getenv("LISTEN_FDS");
  if (!passed) {
    const auto at = http::listen_address(config.server.listen);
    return at && !asio::ip::make_address(at->address, error).is_loopback();
  }
  constexpr int first_descriptor = 3;
  for (int i = 0; i < std::atoi(passed); ++i) {
    asio::ip::tcp::endpoint at;
    auto size = static_cast<socklen_t>(at.capacity());
    if (::getsockname(first_descriptor + i, at.data(), &size) != 0) break;
    if (at.data()->sa_family != AF_UNIX && !at.address().is_loopback()) return true;
  }
  return false;
}

// Is it an address of this machine, and may we have the port? Whether it is taken is another
// question: that changes from one moment to the next.
std::expected<void, std::string> check_listen(const std::string& listen) {
  const auto at = http::listen_address(listen);
  if (!at) return std::unexpected(at.error());
  asio::error_code error;
  const asio::ip::tcp::endpoint endpoint{asio::ip::make_address(at->address, error), at->port};
  asio::io_context context;
  asio::ip::tcp::acceptor acceptor{context};
  if (!error) acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  if (!error || error == asio::error::address_in_use) return {};
  return std::unexpected("can't listen on this address: " + error.message());
}

}  // namespace

std::vector<ConfigError> check_here(const Config& config, const fs::path& data,
                                    const fs::path& backups) {
  std::vector<ConfigError> errors;
  std::error_code gone;
  if (data.is_relative() && fs::current_path(gone).empty())
    return {{"settings", "--data", data.string(), "the working directory does not exist any more"}};
  const auto wrong = [&](std::string key, std::string value, std::string why) {
    errors.push_back({"settings", std::move(key), std::move(value), std::move(why)});
  };
  for (const auto& fault : faults_of(cluster_options(config, {}), data))
    wrong("cluster." + std::string{fault.option}, fault.value, fault.why);
  const auto folder_of = [&](const fs::path& path) {
    return (fs::weakly_canonical(fs::absolute(path, gone), gone) / "").string();
  };
  constexpr std::string_view scheme = "file://";
  if (const std::string& url = config.archive.url;
      url.starts_with(scheme) && folder_of(url.substr(scheme.size())).starts_with(folder_of(data)))
    wrong("archive.url", url, "is inside the data directory, and would be lost with it");
  // With a socket of the service manager that one counts (usher.socket).
  const bool is_inherited = std::getenv("LISTEN_FDS") != nullptr;
  if (const auto listens = check_listen(config.server.listen); !is_inherited && !listens)
    wrong("server.listen", config.server.listen, listens.error());
  if (!config.payments.uses_stripe() && !config.is_course() && config.server.profile != "demo" &&
      listens_beyond_loopback(config))
    wrong("server.listen", config.server.listen,
          "is beyond loopback, where anybody could get tickets for test cards. Set STRIPE_KEY, or "
          "ask for a demo with --demo");
  if (const auto proxies = http::Networks::parse(config.server.trusted_proxies); !proxies)
    wrong("server.trusted_proxies", proxies.error(), "is not an IP address or network");
  if (config.tls.is_on())
    if (const auto loaded = http::TlsContext{{config.tls.cert, config.tls.key}}.load(); !loaded)
      wrong("tls.cert", config.tls.cert, loaded.error());
  if (const httplib::Client client{config.payments.stripe_base_url}; !client.is_valid())
    wrong("payments.stripe_base_url", config.payments.stripe_base_url, "is not a valid base URL");
  if (const auto& file = config.payments.stripe_ca_file; !file.empty() && !std::ifstream{file})
    wrong("payments.stripe_ca_file", file, "can't be read");
  if (const auto& file = config.mail.ca_file; !file.empty() && !std::ifstream{file})
    wrong("mail.ca_file", file, "can't be read");
  if (const auto why = why_not_there(data, backups); !why.empty())
    wrong("--backups", backups.string(), why);
  // The default may be missing: then there is the API alone.
  std::error_code ignored;
  const std::string& page = config.web.folder;
  if (page != WebSettings{}.folder && !page.empty() &&
      !fs::exists(fs::path{page} / "index.html", ignored))
    wrong("web.folder", page, "is not a built web client: index.html is missing");
  return errors;
}

}  // namespace usher::cli
