// What operators ask of a running node, over HTTP with their token: a backup, payments without an
// outcome, tokens for services.
#include <httplib.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <format>
#include <functional>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <thread>

#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "cli/cluster/asking.hpp"
#include "cli/commands.hpp"
#include "http/events/services.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

using Json = nlohmann::json;
using Client = httplib::ClientImpl;

constexpr std::chrono::seconds patience{30};
constexpr std::chrono::hours backup_patience{1};

// The library takes addresses apart by itself, but of IPv6 it knows only those without letters; it
// makes a host of whatever else it does not understand, and throws at other schemes.
std::unique_ptr<Client> client_at(const BaseUrl& node) {
  if (node.is_secure) return std::make_unique<httplib::SSLClient>(node.at.host, node.at.port);
  return std::make_unique<Client>(node.at.host, node.at.port);
}

struct Asker {
  std::unique_ptr<Client> client;
  httplib::Headers headers;
};

std::expected<Asker, std::string> asker_of(const std::string& node) {
  const auto address = base_url(completed_url(node));
  if (!address) return std::unexpected(node + " is not a valid node address");
  // The others are the node's own, in files that may be closed to whoever asks it.
  const auto secrets = secrets_from([](const char* variable) -> const char* {
    const bool is_ours = std::string_view{variable}.starts_with("USHER_OPERATOR_TOKEN");
    return is_ours ? std::getenv(variable) : nullptr;
  });
  if (!secrets) return std::unexpected(to_text(secrets.error()));
  const auto& token = secrets->operator_token;
  if (!token)
    return std::unexpected<std::string>("set USHER_OPERATOR_TOKEN to access a running node");
  auto client = client_at(*address);
  if (!client->is_valid()) return std::unexpected(node + " is not a valid node address");
  client->set_connection_timeout(patience);
  client->set_read_timeout(patience);
  return Asker{std::move(client), {{"Authorization", "Bearer " + *token}}};
}

int ask(const std::string& node,
        const std::function<int(Client&, const httplib::Headers&)>& question) {
  const auto asker = asker_of(node);
  return asker ? question(*asker->client, asker->headers) : fail(asker.error());
}

std::string words_for(httplib::Error error) {
  switch (error) {
    case httplib::Error::Connection:
      return "connection failed; check that the node is running and that the port is correct";
    case httplib::Error::SSLConnection:
      return "TLS handshake failed; try http://";
    case httplib::Error::SSLServerVerification:
      return "its certificate is not trusted (set SSL_CERT_FILE to a CA bundle) or does not match "
             "the host name";
    case httplib::Error::Read:
      return "the node exited, timed out or does not serve plain HTTP; try https://";
    case httplib::Error::Write:
      return "the connection closed while sending the request; check that this is a node's address";
    default:
      return httplib::to_string(error);
  }
}

// What a node says is wrong; of somebody else, the beginning of what he says.
std::string words_in(const std::string& body) {
  constexpr std::size_t shown_bytes_max = 200;
  const auto answer = Json::parse(body, nullptr, /*allow_exceptions=*/false);
  const auto errors = answer.is_object() ? answer.find("errors") : answer.end();
  std::string words;
  if (answer.is_object() && errors != answer.end() && errors->is_array())
    for (const auto& error : *errors)
      if (error.is_object() && error.contains("message") && error["message"].is_string())
        words += (words.empty() ? "" : "; ") + error["message"].get<std::string>();
  return words.empty() ? body.substr(0, shown_bytes_max) : words;
}

std::string hint_on_token() {
  const char* token = std::getenv("USHER_OPERATOR_TOKEN");
  return token && std::string_view{token}.starts_with(http::token_prefix)
             ? "; USHER_OPERATOR_TOKEN holds a service token: it has expired or was revoked, or "
               "this command requires the operator token"
             : "; was it started with this USHER_OPERATOR_TOKEN?";
}

// Empty, or why the answer is not the one that is wanted.
std::string complaint(const httplib::Result& answer, const std::string& node, int wanted = 200) {
  if (!answer) return "no answer from " + node + ": " + words_for(answer.error());
  if (answer->status == wanted) return {};
  constexpr int not_authorized = 401;
  return std::format("the node at {} answered {}: {}{}", node, answer->status,
                     words_in(answer->body),
                     answer->status == not_authorized ? hint_on_token() : "");
}

// The path of the next page; nullopt: this was the last.
std::optional<std::string> next_page(const httplib::Response& answer) {
  const auto link = answer.get_header_value("Link");
  const auto begin = link.find('<'), end = link.find('>');
  if (begin == std::string::npos || end == std::string::npos || end < begin) return std::nullopt;
  return link.substr(begin + 1, end - begin - 1);
}

}  // namespace

int backup_node(const std::string& address) {
  return ask(address, [&](Client& client, const httplib::Headers& headers) {
    client.set_read_timeout(backup_patience);
    const auto answer = client.Post("/api/admin/backup", headers, "{}", "application/json");
    if (const auto why = complaint(answer, address, 201); !why.empty()) return fail(why);
    return print_only(answer->body + "\n");
  });
}

// Each row of the list, and of its next pages, until `visit` wants no more. Empty, or why not.
static std::string for_each_row(Client& client, const httplib::Headers& headers,
                                const std::string& node, const std::string& path,
                                const std::function<bool(const Json&)>& visit) {
  constexpr int bad_request = 400;
  const std::string in_hundreds =
      path + (path.find('?') == std::string::npos ? '?' : '&') + "limit=100";
  for (std::optional<std::string> page = in_hundreds; page;) {
    const auto answer = client.Get(page->c_str(), headers);
    if (answer && answer->status == bad_request && page == in_hundreds) {  // readers.page_limit_max
      page = path;
      continue;
    }
    if (auto why = complaint(answer, node); !why.empty()) return why;
    const auto rows = Json::parse(answer->body, nullptr, /*allow_exceptions=*/false);
    if (!rows.is_array()) return node + " did not return a JSON array";
    for (const auto& row : rows)
      if (!visit(row)) return {};
    page = next_page(*answer);
  }
  return {};
}

// As lines of JSON.
static int print_list(const std::string& node, const std::string& path) {
  return ask(node, [&](Client& client, const httplib::Headers& headers) {
    Output out;
    const auto why = for_each_row(client, headers, node, path, [&](const Json& row) {
      out.print(row.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
      return !out.failed();
    });
    return why.empty() ? out.finish(0) : fail(why);
  });
}

std::expected<NodeAnswer, std::string> read_from_node(const std::string& node,
                                                      const std::string& path) {
  constexpr int tries_max = 10, too_many_requests = 429, unavailable = 503;
  const auto asker = asker_of(node);
  if (!asker) return std::unexpected(asker.error());
  for (int tries = 1;; ++tries) {
    const auto answer = asker->client->Get(path, asker->headers);
    auto why = complaint(answer, node);
    if (why.empty()) return NodeAnswer{answer->body, next_page(*answer)};
    const bool is_busy =
        answer && (answer->status == too_many_requests || answer->status == unavailable);
    if (!is_busy || tries == tries_max) return std::unexpected(std::move(why));
    std::this_thread::sleep_for(std::chrono::seconds{1});
  }
}

int list_unsettled(const std::string& node) {
  return print_list(node, "/api/admin/payments/unsettled");
}

std::expected<std::string, std::string> ask_reconciliation(const std::string& node, bool start,
                                                           bool is_original_stopped) {
  std::string path = "/api/admin/payments/reconciliation";
  if (start && is_original_stopped) path += "?originalStopped=true";
  const auto asker = asker_of(node);
  if (!asker) return std::unexpected(asker.error());
  const auto answer = start ? asker->client->Post(path, asker->headers, "{}", "application/json")
                            : asker->client->Get(path, asker->headers);
  if (auto why = complaint(answer, node, start ? 202 : 200); !why.empty())
    return std::unexpected(std::move(why));
  return answer->body;
}

int list_tokens(const std::string& node) { return print_list(node, "/api/admin/tokens"); }

int create_token(const TokenRequest& request) {
  Json body{{"service", request.service}, {"expiresInMs", request.expires_in_ms}};
  if (!request.subjects.empty()) body["subjects"] = request.subjects;
  if (!request.scopes.empty()) body["scopes"] = request.scopes;
  const auto text = body.dump(-1, ' ', false, Json::error_handler_t::replace);
  return ask(request.node, [&](Client& client, const httplib::Headers& headers) {
    const auto answer = client.Post("/api/admin/tokens", headers, text, "application/json");
    if (const auto why = complaint(answer, request.node, 201); !why.empty()) return fail(why);
    return print_only(answer->body + "\n");
  });
}

// Empty unless it is there and a text.
static std::string text_in(const Json& row, const char* name) {
  const auto found = row.is_object() ? row.value(name, Json{}) : Json{};
  return found.is_string() ? found.get<std::string>() : std::string{};
}

// A revocation stops the webhooks that its token has set up. The others go on.
static std::string words_for_webhooks(Client& client, const httplib::Headers& headers,
                                      const std::string& node, const std::string& service) {
  std::string text;
  const auto why = for_each_row(
      client, headers, node, "/api/subscriptions?service=" + service, [&](const Json& row) {
        if (const auto url = text_in(row, "url"); !url.empty())
          text += "  " + text_in(row, "name") + " to " + url +
                  (row.contains("stopped") ? ": stopped until it is PUT again\n" : ": active\n");
        return true;
      });
  if (!why.empty()) return "the webhooks of " + service + " cannot be listed: " + why + "\n";
  if (text.empty()) return {};
  return "the webhooks of " + service + ":\n" + text +
         "DELETE /api/subscriptions/NAME?service=" + service + " deletes one\n";
}

// Whoever has found a token where it should not be has no id of it. The token itself is not sent: a
// path stands in the logs.
int revoke_token(const std::string& node, const std::string& id_or_token) {
  // It may have been copied with what stood around it: "Bearer usher_...".
  const auto begin = id_or_token.find(http::token_prefix);
  const auto end = id_or_token.find_first_of(" \t\r\n\"'", begin);
  const std::string id =
      begin == std::string::npos
          ? percent_encoded(id_or_token)
          : http::id_text(http::id_of_token(id_or_token.substr(begin, end - begin)));
  return ask(node, [&](Client& client, const httplib::Headers& headers) {
    std::string service;  // known as long as the token is
    const auto unread =
        for_each_row(client, headers, node, "/api/admin/tokens", [&](const Json& row) {
          if (text_in(row, "id") == id) service = text_in(row, "service");
          return service.empty();
        });
    const auto path = "/api/admin/tokens/" + id;
    const auto answer = client.Delete(path.c_str(), headers);
    if (const auto why = complaint(answer, node, 204); !why.empty()) return fail(why);
    if (!unread.empty() || service.empty()) return 0;
    return print_only(words_for_webhooks(client, headers, node, service));
  });
}

// Of what only a node among others has. `send` asks for the target, once.
using Send = std::function<httplib::Result(Client&, const char* target, const httplib::Headers&)>;
static std::expected<std::string, std::string> answer_of_cluster(const std::string& node,
                                                                 const std::string& path,
                                                                 const Send& send) {
  constexpr int tries_max = 60, not_found = 404, too_many_requests = 429;
  const auto asker = asker_of(node);
  if (!asker) return std::unexpected(asker.error());
  const auto target = "/api/admin/cluster" + path;
  auto answer = send(*asker->client, target.c_str(), asker->headers);
  // To compare a thousand shards takes more questions than a client may ask in a second.
  for (int tries = 1; answer && answer->status == too_many_requests && tries < tries_max; ++tries) {
    std::this_thread::sleep_for(std::chrono::seconds{1});
    answer = send(*asker->client, target.c_str(), asker->headers);
  }
  if (answer && answer->status == not_found)
    return std::unexpected("the node at " + node +
                           " is not in a cluster, or is too old to support this command");
  if (auto why = complaint(answer, node); !why.empty()) return std::unexpected(std::move(why));
  return answer->body;
}

std::expected<std::string, std::string> ask_cluster(const std::string& node,
                                                    const std::string& path) {
  return answer_of_cluster(node, path, [](Client& client, const char* target, const auto& headers) {
    return client.Get(target, headers);
  });
}

std::expected<std::string, std::string> post_to_cluster(const std::string& node,
                                                        const std::string& path,
                                                        const std::string& body) {
  return answer_of_cluster(node, path,
                           [&](Client& client, const char* target, const auto& headers) {
                             // Force may copy as much data as a backup.
                             if (path == "/force") client.set_read_timeout(backup_patience);
                             return client.Post(target, headers, body, "application/json");
                           });
}

std::expected<std::string, std::string> delete_of_cluster(const std::string& node,
                                                          const std::string& path) {
  return answer_of_cluster(node, path, [](Client& client, const char* target, const auto& headers) {
    return client.Delete(target, headers);
  });
}

int settle(const Settlement& settlement) {
  Json body{
      {"orderId", settlement.order}, {"verdict", settlement.verdict}, {"note", settlement.note}};
  if (!settlement.charge.empty()) body["charge"] = settlement.charge;
  if (settlement.despite_dispute) body["despiteDispute"] = true;
  const auto text = body.dump(-1, ' ', false, Json::error_handler_t::replace);
  return ask(settlement.node, [&](Client& client, const httplib::Headers& headers) {
    const auto path = "/api/admin/payments/" + percent_encoded(settlement.payment) + "/settle";
    const auto answer = client.Post(path.c_str(), headers, text, "application/json");
    if (const auto why = complaint(answer, settlement.node); !why.empty()) return fail(why);
    return print_only(answer->body + "\n");
  });
}

}  // namespace usher::cli
