#include "config/config.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>
#include <utility>

#include "base/byte_order_mark.hpp"
#include "base/text.hpp"
#include "config/formats.hpp"
#include "config/settings.hpp"
#include "config/toml_guard.hpp"

// Errors are values here as well: parse() returns its error. Only this file sees the library.
#define TOML_EXCEPTIONS 0
#include <toml++/toml.h>

namespace usher {
namespace {

constexpr std::size_t file_bytes_max = 1 << 20;
constexpr std::size_t cluster_nodes_max = 9;  // each keeps all data, and every event waits for most
constexpr std::size_t scrypt_bytes_max = 1 << 30;     // the password workers allow a little more
constexpr std::size_t jwt_key_bytes_min = 32;         // HS256: as long as its hash
constexpr std::size_t operator_token_bytes_min = 16;  // too long to guess over a network

constexpr std::size_t file_errors_max = 50;  // each costs a search for the nearest key

using Errors = std::vector<ConfigError>;

// Keys of earlier releases and their successors.
constexpr std::pair<std::string_view, std::string_view> renamed_keys[] = {
    {"journal.append_queue_max", "actors.asks_in_flight_max"}};

// Like find_setting, but a renamed key finds its successor and adds a warning to `config`.
const Setting* resolve_setting(const std::string& key, const std::string& where, Config& config) {
  for (const auto& [old_key, successor] : renamed_keys) {
    if (key != old_key) continue;
    config.warnings.push_back(where + ": " + key + " is deprecated; use " + std::string{successor});
    return find_setting(successor);
  }
  return find_setting(key);
}

std::string join(std::string_view prefix, std::string_view name) {
  return prefix.empty() ? std::string{name} : std::string{prefix} + "." + std::string{name};
}

std::string did_you_mean(std::string_view key) {
  const std::string nearest = nearest_key(key);
  return "there is no such setting" +
         (nearest.empty() ? std::string{} : "; did you mean " + nearest + "?");
}

std::optional<RawValue> raw_value(const toml::node& node) {
  if (const auto flag = node.value_exact<bool>()) return *flag;
  if (const auto number = node.value_exact<std::int64_t>()) return *number;
  if (const auto text = node.value_exact<std::string>()) return *text;
  if (const toml::array* items = node.as_array()) {
    std::vector<std::string> texts;
    for (const toml::node& item : *items) {
      const auto text = item.value_exact<std::string>();
      if (!text) return std::nullopt;
      texts.push_back(*text);
    }
    return texts;
  }
  return std::nullopt;  // a float, a date, a table
}

std::string as_written(const toml::node& node) {
  std::ostringstream out;
  node.visit([&](const auto& value) { out << value; });
  return out.str();
}

// For a number or a boolean that was written as a string.
const char* hint_to_unquote(const Setting& setting, const toml::node& node) {
  const auto text = node.value_exact<std::string>();
  const bool is_quoted = text && setting.unit != Unit::list &&
                         !std::holds_alternative<std::string>(raw_from_text(setting, *text));
  return is_quoted ? "; remove the quotes" : "";
}

// Walks the file; `prefix` is the section's name.
void read_table(const toml::table& root, const toml::table& table, std::string_view prefix,
                std::string_view name, Config& config, Errors& errors) {
  for (const auto& [key_node, node] : table) {
    if (errors.size() >= file_errors_max) return;
    const std::string key = join(prefix, key_node.str());
    const std::string where =
        std::string{name} + ":" + std::to_string(key_node.source().begin.line);
    if (const Setting* setting = resolve_setting(key, where, config)) {
      if (key != setting->key() && root[setting->section][setting->name]) continue;  // superseded
      const std::optional<RawValue> value = raw_value(node);
      if (!value || !assign(config, *setting, *value))
        errors.push_back({where, key, as_written(node),
                          "allowed: " + setting->allowed() + hint_to_unquote(*setting, node)});
    } else if (const toml::table* section = node.as_table(); section && prefix.empty()) {
      bool is_known = false;
      for (const Setting& each : settings()) is_known = is_known || each.section == key;
      if (is_known || !section->empty())
        read_table(root, *section, key, name, config, errors);  // names each unknown key within
      else
        errors.push_back({where, key, "", "there is no such section"});
    } else {
      errors.push_back({where, key, as_written(node), did_you_mean(key)});
    }
  }
}

// "lifetime = 15m" is what people write, and the library then speaks of integers.
std::string hint_of_quotes(std::string_view toml, std::size_t line) {
  constexpr std::size_t line_bytes_max = 200;
  for (; line > 1 && !toml.empty(); --line)
    toml.remove_prefix(std::min(toml.find('\n'), toml.size() - 1) + 1);
  toml = toml.substr(0, toml.find_first_of("\n#"));
  const auto equals = toml.find('=');
  if (equals == std::string_view::npos || toml.size() > line_bytes_max) return {};
  const auto key = trimmed(toml.substr(0, equals), blanks_and_line_ends);
  const auto value = trimmed(toml.substr(equals + 1), blanks_and_line_ends);
  const bool is_word = std::any_of(value.begin(), value.end(), [](char c) {
    return lower_ascii(c) >= 'a' && lower_ascii(c) <= 'z';
  });
  if (!is_word || value.find_first_of("\"'[{") != std::string_view::npos) return {};
  return "; strings and durations need quotes: " + std::string{key} + " = \"" + std::string{value} +
         '"';
}

void require(Errors& errors, bool holds, std::string key, std::string value, std::string allowed) {
  if (!holds) errors.push_back({"settings", std::move(key), std::move(value), std::move(allowed)});
}

std::string value_of(const Config& config, std::string_view key) {
  return toml_value(*find_setting(key), config);
}

// More than `file_bytes_max` says that there is more of it, maybe without end. It may be a pipe,
// whose size nobody knows: --config <(envsubst < usher.toml). nullopt: it can't be read.
std::optional<std::string> beginning_of(const std::filesystem::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::string content(file_bytes_max + 1, '\0');
  in.read(content.data(), static_cast<std::streamsize>(content.size()));
  if (in.bad() || (in.fail() && !in.eof())) return std::nullopt;
  content.resize(static_cast<std::size_t>(in.gcount()));
  return content;
}

// The file's only non-blank line, without its line ending. A byte order mark on that line is kept.
// `may_be_binary`: the secret is a key of arbitrary bytes, not text.
tl::expected<std::string, std::string> secret_in(const std::string& file, bool may_be_binary) {
  const auto content = beginning_of(file);
  if (!content || content->empty())
    return tl::unexpected(std::string{"can't be read, or is empty"});
  const tl::unexpected<std::string> not_one_line{
      "must hold the secret on one line, and nothing else"};
  if (content->size() > file_bytes_max) return not_one_line;
  std::vector<std::string> lines;
  std::istringstream in{*content};
  for (std::string line; lines.size() < 2 && std::getline(in, line);)
    if (!trimmed(without_bom(line), blanks_and_line_ends).empty()) lines.push_back(line);
  if (looks_like_utf16(*content) && (!may_be_binary || lines.size() != 1))
    return tl::unexpected(std::string{"the file is UTF-16: save it as UTF-8"});
  if (lines.size() != 1) return not_one_line;
  if (lines.front().ends_with('\r')) lines.front().pop_back();
  return lines.front();
}

std::string_view without_quotes(std::string_view text) {
  const bool is_quoted = text.size() > 1 && text.front() == text.back() &&
                         (text.front() == '"' || text.front() == '\'');
  return is_quoted ? text.substr(1, text.size() - 2) : text;
}

// "live" or "test", of sk_live_1a2b and the like; empty: it does not say.
std::string_view mode_of(std::string_view stripe_key) {
  for (const std::string_view mode : {"live", "test"})
    if (stripe_key.substr(std::min(stripe_key.find('_'), stripe_key.size()))
            .starts_with("_" + std::string{mode} + "_"))
      return mode;
  return {};
}

// Stripe would refuse each payment, or give tickets away for play money.
Errors faults_of_stripe_key(const Config& config, std::string_view key, bool production) {
  const std::string_view mode = mode_of(key),
                         page_mode = mode_of(config.payments.stripe_publishable_key);
  Errors errors;
  const auto refuse = [&](std::string why) {
    errors.push_back({"environment", "STRIPE_KEY", "", std::move(why)});
  };
  if (key.starts_with("pk_"))
    refuse("must be the secret key, sk_... or rk_...; this is the publishable one");
  else if (!mode.empty() && !page_mode.empty() && mode != page_mode)
    refuse("is a " + std::string{mode} + " key, and payments.stripe_publishable_key a " +
           std::string{page_mode} + " key: both must be live keys or both test keys");
  else if (production && mode == "test")
    refuse("must not be a test key: it takes no money");
  return errors;
}

}  // namespace

std::string to_text(const ConfigError& error) {
  std::string text = error.where;
  if (!error.key.empty()) text += ": " + error.key;
  if (!error.value.empty()) text += " = " + error.value;
  return text + ": " + error.allowed;
}

std::string to_text(std::span<const ConfigError> errors) {
  std::string text;
  for (const ConfigError& error : errors) text += (text.empty() ? "" : "\n") + to_text(error);
  return text;
}

tl::expected<void, ConfigError> apply_override(Config& config, const Override& change) {
  const Setting* setting = resolve_setting(change.key, change.flag, config);
  if (!setting)
    return tl::unexpected{
        ConfigError{change.flag, change.key, change.text, did_you_mean(change.key)}};
  if (!assign(config, *setting, raw_from_text(*setting, change.text)))
    return tl::unexpected{ConfigError{change.flag, change.key, '"' + change.text + '"',
                                      "allowed: " + setting->allowed()}};
  return {};
}

Loaded parse_config(std::string_view toml, std::string_view name,
                    std::span<const Override> overrides) {
  if (const auto refused = find_unsafe_toml(toml))
    return tl::unexpected{Errors{{std::string{name} + ":" + std::to_string(refused->line), "", "",
                                  std::string{refused->why}}}};
  const toml::parse_result parsed = toml::parse(toml, name);
  if (!parsed) {
    const toml::parse_error& error = parsed.error();
    const auto line = error.source().begin.line;
    return tl::unexpected{Errors{{std::string{name} + ":" + std::to_string(line), "", "",
                                  std::string{error.description()} + hint_of_quotes(toml, line)}}};
  }
  Config config;
  Errors errors;
  read_table(parsed.table(), parsed.table(), "", name, config, errors);
  for (const Override& change : overrides)
    if (const auto applied = apply_override(config, change); !applied)
      errors.push_back(applied.error());
  // Only then: a rule over two settings means nothing while one of them is not understood.
  if (errors.empty()) errors = check(config);
  if (!errors.empty()) return tl::unexpected{std::move(errors)};
  return config;
}

Loaded load_config(const std::filesystem::path& file, std::span<const Override> overrides) {
  const auto unreadable = [&](std::string why) {
    return tl::unexpected{Errors{{file.string(), "", "", std::move(why)}}};
  };
  std::error_code error;
  const auto status = std::filesystem::status(file, error);
  if (status.type() == std::filesystem::file_type::not_found)
    return unreadable("No such file or directory");
  if (error) return unreadable(error.message());
  if (std::filesystem::is_directory(status)) return unreadable("is a directory");
  const auto content = beginning_of(file);
  if (!content) return unreadable("cannot be read");
  if (content->size() > file_bytes_max) return unreadable("larger than 1MiB: not a settings file");
  return parse_config(*content, file.string(), overrides);
}

Errors check(const Config& config) {
  Errors errors;
  const auto must = [&](bool holds, std::string_view key, std::string allowed) {
    require(errors, holds, std::string{key}, value_of(config, key), std::move(allowed));
  };
  must(config.tls.cert.empty() == config.tls.key.empty(), "tls.cert",
       "tls.cert and tls.key must be set together");
  must(config.mail.smtp_url.empty() || !config.server.public_url.empty(), "server.public_url",
       "must be set with mail.smtp_url, because links in mail use it");
  // Browsers drop such a cookie without a word, and nobody could sign in.
  const std::string_view cookie = config.auth.cookie_name;
  must(config.auth.cookie_secure ||
           !(cookie.starts_with("__Host-") || cookie.starts_with("__Secure-")),
       "auth.cookie_name", "the prefixes __Host- and __Secure- require auth.cookie_secure = true");
  must(config.accounts.password_length_min <= config.accounts.password_length_max,
       "accounts.password_length_min", "at most accounts.password_length_max");
  const std::size_t n = config.accounts.scrypt_n;
  must((n & (n - 1)) == 0, "accounts.scrypt_n", "a power of two, such as 16384");
  must(n * config.accounts.scrypt_r <= scrypt_bytes_max / 128, "accounts.scrypt_n",
       "128 * scrypt_n * scrypt_r, the memory per password hash, may be 1GiB at most");
  // RFC 7914: n < 2^(16 r).
  must(config.accounts.scrypt_r > 1 || n < 65'536, "accounts.scrypt_n",
       "less than 65536 while accounts.scrypt_r is 1");
  // One that is given up before it is through may charge when nobody waits for it any more.
  constexpr std::int64_t pauses_ms = 1'000;
  must(!config.payments.uses_stripe() ||
           stripe_attempts_max * config.payments.stripe_timeout_ms + pauses_ms <=
               config.actors.job_time_ms_max,
       "payments.stripe_timeout",
       "must be short enough that " + std::to_string(stripe_attempts_max) +
           " attempts plus 1s of backoff fit into actors.job_time_max");
  must(config.payments.settle_retry_ms_min <= config.payments.settle_retry_ms_max,
       "payments.settle_retry_min", "at most payments.settle_retry_max");
  must(!config.payments.connect || config.payments.gateway != "stripe", "payments.connect",
       "false while payments.gateway is stripe: payouts need stripe_intents");
  must(config.payments.connect || config.payments.platform_fee_basis_points == 0,
       "payments.platform_fee_basis_points", "0 unless payments.connect is true");
  must(config.readers.page_limit_default <= config.readers.page_limit_max,
       "readers.page_limit_default", "at most readers.page_limit_max");
  must(config.limits.request_line_bytes_max <= config.limits.head_bytes_max,
       "limits.request_line_bytes_max", "at most limits.head_bytes_max");
  const auto& cluster = config.cluster;
  const std::set<std::string> places{cluster.first_nodes.begin(), cluster.first_nodes.end()};
  must(cluster.first_nodes.size() <= cluster_nodes_max, "cluster.first_nodes",
       "at most " + std::to_string(cluster_nodes_max) + " nodes; empty for a standalone node");
  must(places.size() == cluster.first_nodes.size(), "cluster.first_nodes", "each node once");
  must(
      cluster.first_nodes.empty() || cluster.join.empty(), "cluster.join",
      "must be empty when cluster.first_nodes is set: a node either bootstraps or joins a cluster");
  must(!cluster.is_on() || cluster.node <= cluster.first_nodes.size(), "cluster.node",
       "must be a position in cluster.first_nodes, or 0");
  // Or it would be a shop of its own, and take the sessions of the cluster's.
  const char* const part_of_none = "unset without cluster.first_nodes or cluster.join";
  must(cluster.is_on() || cluster.node == 0, "cluster.node", part_of_none);
  must(cluster.is_on() || cluster.listen.empty(), "cluster.listen", part_of_none);
  must(cluster.is_on() || cluster.advertise.empty(), "cluster.advertise", part_of_none);
  must(cluster.heartbeat_ms % cluster_tick_ms == 0, "cluster.heartbeat", "a multiple of 50ms");
  must(cluster.election_ms % cluster_tick_ms == 0, "cluster.election", "a multiple of 50ms");
  must(cluster.election_ms >= 2 * cluster.heartbeat_ms, "cluster.election",
       "at least twice cluster.heartbeat, or one late heartbeat triggers an election");
  must(cluster.leader_wait_ms >= cluster.election_ms, "cluster.leader_wait",
       "at least cluster.election, or requests fail during every election");
  return errors;
}

tl::expected<Secrets, Errors> secrets_from(const std::function<const char*(const char*)>& lookup) {
  Errors errors;
  const auto read = [&](const std::string& variable) -> std::optional<std::string> {
    const char* value = lookup(variable.c_str());
    if (!value || *value == '\0') return std::nullopt;
    return value;
  };
  const auto find = [&](const std::string& variable) {
    auto value = read(variable);
    const auto file = read(variable + "_FILE");
    if (!file) return value;
    auto found = secret_in(*file, variable == "JWT_KEY");
    if (value) found = tl::unexpected("must not be set together with " + variable);
    if (!found) errors.push_back({"environment", variable + "_FILE", *file, found.error()});
    return found ? std::optional{*found} : std::nullopt;
  };
  // Many a file that secrets come from ends with a line end, and what is pasted has a blank about
  // it, which no header carries. Quotes in a file of variables go with systemd, and stay with
  // Docker and Kubernetes. Payments and the operator's door would fail, and nobody would see why.
  // Sessions are signed with all of it.
  const auto find_word = [&](const char* variable) {
    auto value = find(variable);
    if (value)
      value = std::string{without_quotes(trimmed(without_bom(*value), blanks_and_line_ends))};
    return value && value->empty() ? std::nullopt : value;
  };
  Secrets secrets{find("JWT_KEY"), find_word("STRIPE_KEY"), find_word("USHER_OPERATOR_TOKEN")};
  secrets.smtp_password = find("SMTP_PASSWORD");
  const auto find_words = [&](const char* variable) {
    std::vector<std::string> words;
    std::istringstream list{find_word(variable).value_or("")};
    for (std::string word; std::getline(list, word, ',');)
      words.emplace_back(trimmed(word, blanks_and_line_ends));
    return words;
  };
  secrets.stripe_webhook_secrets = find_words("STRIPE_WEBHOOK_SECRET");
  secrets.data_keys = find_words("USHER_DATA_KEY");
  secrets.s3_key_id = find_word("AWS_ACCESS_KEY_ID").value_or("");
  secrets.s3_secret = find_word("AWS_SECRET_ACCESS_KEY").value_or("");
  secrets.s3_region = find_word("AWS_REGION").value_or("");
  secrets.s3_endpoint = find_word("AWS_ENDPOINT_URL").value_or("");
  if (secrets.jwt_key && trimmed(without_bom(*secrets.jwt_key), blanks_and_line_ends).empty())
    errors.push_back(
        {"environment", "JWT_KEY", "", "must not be blank: anyone could forge a session"});
  if (!errors.empty()) return tl::unexpected(std::move(errors));
  return secrets;
}

tl::expected<Secrets, Errors> secrets_from_environment() {
  return secrets_from([](const char* variable) -> const char* { return std::getenv(variable); });
}

std::optional<std::string> jwt_key_warning(const Secrets& secrets) {
  if (!secrets.jwt_key) return std::nullopt;
  const std::string_view key = without_bom(*secrets.jwt_key);
  if (looks_like_utf16(key))
    return "JWT_KEY looks like UTF-16 and is used byte for byte; saving it as UTF-8 changes the "
           "key";
  if (trimmed(key, blanks_and_line_ends) != key)
    return "JWT_KEY starts or ends with whitespace, which is part of the key";
  if (key != *secrets.jwt_key)
    return "JWT_KEY starts with a byte order mark. Sessions and peers are accepted with or without "
           "it; remove it once no node runs release 0.2.0";
  return std::nullopt;
}

std::vector<std::string> guards_left_off(const Config& config) {
  std::vector<std::string> warnings;
  if (config.orders.unpaid_places_max == 0)
    warnings.emplace_back("orders.unpaid_places_max is off: one account can hold a whole show");
  if (config.orders.repeated_holds_max == 0)
    warnings.emplace_back("orders.repeated_holds_max is off: an account can renew a hold for ever");
  if (config.shows.per_account_max == 0)
    warnings.emplace_back(
        "shows.per_account_max is off: an account can create any number of shows");
  if (!config.accounts.sellers_need_approval)
    warnings.emplace_back(
        "accounts.sellers_need_approval is off: anybody can sell, and under any name");
  if (!config.tickets.transfer_needs_confirmation)
    warnings.emplace_back(
        "tickets.transfer_needs_confirmation is off: a transfer goes to whoever registered the "
        "address");
  return warnings;
}

Errors check_secrets(const Config& config, const Secrets& secrets, bool production) {
  Errors errors;
  const auto variable = [&](bool holds, std::string name, std::string allowed) {
    if (!holds) errors.push_back({"environment", std::move(name), "", std::move(allowed)});
  };
  const auto setting = [&](bool holds, std::string_view key, std::string allowed) {
    if (!holds)
      errors.push_back(
          {"--production", std::string{key}, value_of(config, key), std::move(allowed)});
  };
  variable(!config.payments.uses_stripe() || secrets.stripe_key, "STRIPE_KEY",
           "must be set: payments.gateway is " + config.payments.gateway);
  variable(!config.cluster.is_on() || secrets.jwt_key, "JWT_KEY",
           "must be set, and the same on all nodes of a cluster: it signs sessions and "
           "authenticates peers");
  if (config.payments.uses_stripe() && secrets.stripe_key)
    for (auto& fault : faults_of_stripe_key(config, *secrets.stripe_key, production))
      errors.push_back(std::move(fault));
  for (const std::string& secret : secrets.stripe_webhook_secrets)
    variable(!config.payments.uses_stripe() || (secret.starts_with("whsec_") && secret != "whsec_"),
             "STRIPE_WEBHOOK_SECRET",
             "must be the endpoint's signing secret, whsec_..., or several separated by commas");
  constexpr std::size_t data_key_bytes_min = 32;
  for (const std::string& key : secrets.data_keys)
    variable(key.size() >= data_key_bytes_min, "USHER_DATA_KEY",
             "must have 32 bytes or more, such as the output of `openssl rand -hex 32`, or be "
             "several such keys separated by commas");
  if (!production) return errors;

  if (!secrets.jwt_key)
    variable(config.cluster.is_on(), "JWT_KEY",
             "must be set: with --production no development key is made");
  else
    variable(secrets.jwt_key->size() >= jwt_key_bytes_min, "JWT_KEY",
             "must have 32 bytes or more, such as the output of `openssl rand -hex 32`");
  variable(!secrets.operator_token || secrets.operator_token->size() >= operator_token_bytes_min,
           "USHER_OPERATOR_TOKEN", "must have 16 bytes or more");
  setting(config.auth.cookie_secure, "auth.cookie_secure",
          "must be true: sessions would cross the network in the clear");
  setting(config.auth.token_ttl_ms > 0, "auth.token_ttl",
          "must not be none: a stolen session would never expire");
  setting(config.payments.gateway != "sandbox", "payments.gateway",
          "must not be sandbox: it takes no money");
  setting(config.payments.gateway == "sandbox" ||
              config.payments.stripe_base_url.starts_with("https://"),
          "payments.stripe_base_url", "must be https: it carries STRIPE_KEY");
  return errors;
}

}  // namespace usher
