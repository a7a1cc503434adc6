// The arguments of `usher init`, `usher doctor` and `usher operator link`.
#include <CLI/CLI.hpp>
#include <cstdlib>

#include "base/clock.hpp"
#include "base/host_port.hpp"
#include "cli/command_set.hpp"
#include "cli/setup/setup.hpp"
#include "http/accounts/account_forms.hpp"
#include "http/core/validation.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace setup_commands {
namespace {

void take_folder(CLI::App* command, std::string& folder) {
  command->add_option("--folder", folder, "Directory with production.toml and environment")
      ->option_text("FOLDER [/etc/usher]")
      ->check([](const std::string& name) { return name.empty() ? "must not be empty" : ""; });
}

CLI::Option* take_settings(CLI::App* command, std::vector<Override>& settings, const char* help) {
  const auto read = [&settings](const std::vector<std::string>& all) {
    for (const std::string& each : all) {
      const auto equals = each.find('=');
      if (equals == std::string::npos)
        throw CLI::ValidationError{"--set " + each, "must be KEY=VALUE"};
      settings.push_back({"--set", each.substr(0, equals), each.substr(equals + 1)});
    }
  };
  return command->add_option_function<std::vector<std::string>>("--set", read, help)
      ->option_text("KEY=VALUE")
      ->expected(1)
      ->take_all();
}

void add_init(CommandSet& all) {
  auto [command, request] = all.add<InitRequest>(
      &all.app(), "init", "Set up a live shop; it asks for what no option or variable gives", init);
  for (const InitSetting& setting : init_settings())
    command->add_option(setting.flag, request.answers[setting.key], setting.question)
        ->option_text("TEXT");
  command->add_option("--email", request.email, "E-mail address of the first operator")
      ->option_text("ADDRESS");
  take_settings(command, request.settings, "Add another setting; repeatable");
  take_folder(command, request.folder);
  auto* const caddy = command
                          ->add_option("--caddy", request.caddy_folder,
                                       "Directory with the Caddyfile; by default /etc/caddy")
                          ->option_text("FOLDER");
  auto* const no_caddy =
      command->add_flag("--no-caddy", request.without_caddy, "Leave the proxy to you")
          ->excludes(caddy);
  command
      ->add_flag("--compose", request.for_compose,
                 "Write the files for Docker Compose, by default into this directory")
      ->excludes(caddy, no_caddy);
  command->footer(
      "Secrets are asked for, or taken from STRIPE_KEY, SMTP_PASSWORD and, for a bucket, "
      "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_REGION.");
}

struct Doctor {
  std::string node, folder = package_folder;
  bool tries_stripe = false;
  std::vector<Override> settings;
};

// The folder's token goes only to the node on this machine, unless the operator names both.
int run_doctor(const Doctor& doctor) {
  if (doctor.tries_stripe) return try_stripe(config_in(doctor.folder, doctor.settings));
  if (doctor.node.empty() || doctor.folder != package_folder)
    adopt_variable(doctor.folder, "USHER_OPERATOR_TOKEN");
  return print_health(doctor.node.empty() ? "http://127.0.0.1:3000" : doctor.node);
}

void add_doctor(CommandSet& all) {
  auto [command, doctor] = all.add<Doctor>(
      &all.app(), "doctor", "Try a running shop's services, and say what is wrong", run_doctor);
  auto* const node =
      command
          ->add_option("--node", doctor.node,
                       "Another node than http://127.0.0.1:3000; USHER_OPERATOR_TOKEN must be set")
          ->option_text("URL")
          ->check([](const std::string& url) {
            return base_url(completed_url(url))
                       ? ""
                       : "must be the address of a node, such as http://127.0.0.1:3000";
          });
  take_folder(command, doctor.folder);
  auto* const trial =
      command
          ->add_flag(
              "--stripe-trial", doctor.tries_stripe,
              "Instead, make a payment, a decline and a refund with a test key from STRIPE_KEY")
          ->excludes(node);
  take_settings(command, doctor.settings, "Override a setting for the trial; repeatable")
      ->needs(trial);
}

struct LinkRequest {
  std::string address, folder = package_folder;
  bool removes_second_factor = false;
  std::vector<Override> settings;
};

int print_link(const LinkRequest& request) {
  constexpr DurationMs hour_ms = 3'600'000;
  const Config config = config_in(request.folder, request.settings);
  if (config.server.public_url.empty())
    return fail("server.public_url is not set in " + request.folder +
                "/production.toml; add --set server.public_url=URL");
  adopt_variable(request.folder, "JWT_KEY");
  const auto secrets = secrets_from([](const char* name) -> const char* {
    return std::string_view{name}.starts_with("JWT_KEY") ? std::getenv(name) : nullptr;
  });
  if (!secrets) return fail(to_text(secrets.error()));
  if (!secrets->jwt_key)
    return fail("JWT_KEY is set neither here nor in " + request.folder + "/environment");
  const auto kind = request.removes_second_factor ? OperatorLink::recovery : OperatorLink::further;
  return print_only(operator_link(config, *secrets, kind, request.address, hour_ms) + '\n');
}

void add_operator_link(CommandSet& all) {
  auto* const group = all.app().add_subcommand("operator", "Let an operator in");
  group->require_subcommand(1);
  auto [command, request] = all.add<LinkRequest>(
      group, "link",
      "Print a link that signs an address in as an operator; it works once, for an hour",
      print_link);
  command
      ->add_option("address", request.address, "E-mail address; it gets an account if it has none")
      ->required()
      ->check(fault_of_address);
  command->add_flag("--remove-second-factor", request.removes_second_factor,
                    "For an operator who has lost the app and the recovery codes");
  take_folder(command, request.folder);
  take_settings(command, request.settings,
                "Override a setting, such as server.public_url; repeatable");
}

}  // namespace
}  // namespace setup_commands

std::string fault_of_address(const std::string& address) {
  return http::is_email(address) && http::can_name_account(address) ? ""
                                                                    : "must be an e-mail address";
}

std::string operator_link(const Config& config, const Secrets& secrets, OperatorLink kind,
                          const std::string& address, DurationMs lifetime_ms) {
  return completed_url(config.server.public_url) + "/auth/link#token=" +
         operator_link_token(secrets.jwt_key.value(), kind, address,
                             WallClock{}.now_ms() + lifetime_ms);
}

void add_setup_commands(CommandSet& all) {
  setup_commands::add_init(all);
  setup_commands::add_doctor(all);
  setup_commands::add_operator_link(all);
}

}  // namespace usher::cli
