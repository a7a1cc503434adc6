// The commands that set a shop up and check it. Each gives the exit status, and may throw
// std::runtime_error with a message for the operator.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "cli/setup/shop_folder.hpp"

namespace usher::cli {

class CommandSet;
void add_setup_commands(CommandSet& all);

struct InitRequest {
  std::string folder;  // empty: the package's, or for Compose the working directory
  std::string caddy_folder = "/etc/caddy";
  bool without_caddy = false;
  bool for_compose = false;
  std::string email;                           // of the first operator
  std::map<std::string, std::string> answers;  // by the setting's key; empty: not given
  std::vector<Override> settings;              // further ones
};
int init(const InitRequest& request);

// The settings that `usher init` asks for.
struct InitSetting {
  const char* key;
  const char* flag;
  const char* question;
  const char* otherwise = nullptr;  // null: it needs an answer
};
[[nodiscard]] const std::vector<InitSetting>& init_settings();

// What is wrong with an operator's address, or an empty text.
[[nodiscard]] std::string fault_of_address(const std::string& address);
[[nodiscard]] std::string operator_link(const Config& config, const Secrets& secrets,
                                        OperatorLink kind, const std::string& address,
                                        DurationMs lifetime_ms);

// Exits with 1 if an item of the node's health list has failed.
int print_health(const std::string& node);
// A payment, a decline and a refund with a test key. Exits with 1 if a reply is wrong.
int try_stripe(Config config);

}  // namespace usher::cli
