// `usher init`: it adds what a live shop lacks, and changes no value that is set. So it can be
// repeated after a failure.
#include <algorithm>
#include <cstdlib>
#include <stdexcept>
#include <utility>

#include "actors/market/accounts/password.hpp"
#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "base/text.hpp"
#include "cli/setup/questions.hpp"
#include "cli/setup/setup.hpp"
#include "cli/setup/stripe_account.hpp"
#include "cli/setup/templates.hpp"
#include "config/facts.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace init_steps {
namespace {

namespace fs = std::filesystem;

constexpr DurationMs first_link_ms = 86'400'000;
constexpr std::string_view example_host = "tickets.example.com";
constexpr const char *package_data = "/var/lib/usher", *package_archive = "/var/lib/usher.archive";

std::string lowered(std::string text) {
  for (char& c : text) c = lower_ascii(c);
  return text;
}

// Turns what people type into the setting's own form.
std::string usual_form(std::string_view key, std::string answer) {
  if (key == "payments.currency") return lowered(answer);
  if (key == "accounts.single_venue") {
    answer = lowered(answer);
    if (answer == "yes" || answer == "y") return "true";
    return answer == "no" || answer == "n" ? "false" : answer;
  }
  const bool has_scheme = answer.contains("://");
  if (key == "server.public_url") {
    const std::string url =
        completed_url(has_scheme ? lowered(answer) : "https://" + lowered(answer));
    constexpr std::string_view scheme = "https://";
    return is_ascii(url) || !url.starts_with(scheme)
               ? url
               : std::string{scheme} + ascii_domain(url.substr(scheme.size()));
  }
  if (key == "mail.smtp_url" && !has_scheme) {
    if (!answer.contains(':')) answer += ":587";
    return (answer.ends_with(":465") ? "smtps://" : "smtp://") + answer;
  }
  if (key == "archive.url" && answer.starts_with('/')) return "file://" + answer;
  return answer;
}

std::string fault_of_stripe_key(std::string& key) {
  key = std::string{trimmed(key)};
  if (key.find("_test_") == 2)
    return "must not be a test key; those are for `usher doctor --stripe-trial`";
  return key.starts_with("pk_") ? "must be the secret key, and this is the publishable one" : "";
}

std::string new_secret() { return to_hex(random_salt() + random_salt()); }

bool has_files(const fs::path& folder) {
  std::error_code error;
  return !fs::is_empty(folder, error) && !error;
}

// The package's service and the Compose file can write to only one folder.
std::string fault_of_setting(bool is_packaged, const std::string& key, std::string& answer) {
  answer = usual_form(key, answer);
  if (key == "archive.url" && is_packaged && answer.starts_with("file://") &&
      !(answer + '/').starts_with(std::string{"file://"} + package_archive + '/'))
    return std::string{"must be a bucket or "} + package_archive +
           ", because the service can write nowhere else. You can mount another disk for it";
  if (key == "server.public_url") {
    const auto url = base_url(answer);
    const bool is_name = url && url->at.host.find_first_not_of(
                                    "abcdefghijklmnopqrstuvwxyz0123456789.-") == std::string::npos;
    if (!is_name || !url->is_secure)
      return "must be a host name for HTTPS without a path, such as tickets.example.com";
  }
  Config scratch;
  if (apply_override(scratch, {"", key, answer})) return {};
  if (key == "accounts.single_venue") return "must be yes or no";
  if (key == "payments.currency") return "must be a currency's code of three letters, such as eur";
  if (key == "mail.smtp_url") return "must be a host and a port, such as mail.example.com:587";
  if (key == "archive.url") return "must be a directory that begins with /, or s3://BUCKET/PREFIX";
  return "must be " + find_setting(key)->allowed();
}

class Setup {
 public:
  explicit Setup(const InitRequest& request)
      : request_(request),
        folder_(!request.folder.empty() ? request.folder
                : request.for_compose   ? "."
                                        : package_folder),
        settings_(text_of_file(settings_file(), templates::settings)),
        environment_(text_of_file(secrets_file(), templates::environment)),
        config_(config_in(folder_)) {}

  int run() {
    email_ = interview_.answer(
        {"E-mail address of the first operator", "--email", fault_of_address}, request_.email);
    for (const Override& setting : request_.settings) add_setting(setting);
    for (const InitSetting& setting : init_settings()) ask_for(setting);
    const bool had_key = has_secret("STRIPE_KEY");
    ask_for_secrets();
    check();
    if (fs::create_directories(folder_))
      fs::permissions(folder_, fs::perms::group_exec | fs::perms::others_exec,
                      fs::perm_options::add);
    save(settings_file(), settings_);

    StripeAccount stripe{config_, secrets()};
    if (const auto known = stripe.check_key(); !known)
      throw std::runtime_error(known.error() +
                               (had_key ? ". That is the key in " + secrets_file().string() : "") +
                               ". No secret was saved. Correct it, and run `usher init` again");
    save(secrets_file(), environment_, /*is_secret=*/true);
    register_at(stripe);
    if (request_.for_compose) {
      create(folder_ / "Caddyfile", caddy_site());
      create(folder_ / "compose.yml", std::string{templates::compose});
    } else if (!request_.without_caddy) {
      set_up_caddy();
    }
    say_what_follows();
    return out_.finish(has_failed_ ? 1 : 0);
  }

 private:
  [[nodiscard]] fs::path settings_file() const { return folder_ / "production.toml"; }
  [[nodiscard]] fs::path secrets_file() const { return folder_ / "environment"; }
  [[nodiscard]] Secrets secrets() const { return secrets_in(variables_in(environment_)); }

  void say(const std::string& line) { out_.print(line + '\n'); }
  void say_failure(const std::string& line) {
    has_failed_ = true;
    say("FAILED: " + line + '.');
  }
  void save(const fs::path& file, const std::string& text, bool is_secret = false) {
    say((save_file(file, text, is_secret) ? "Wrote " : "Kept ") + file.string() + '.');
  }
  void create(const fs::path& file, const std::string& text) {
    save(file, text_of_file(file, text));
  }

  // ---- settings

  void add_setting(const Override& wanted) {
    const Config before = config_;
    if (const auto applied = apply_override(config_, wanted); !applied)
      throw std::runtime_error(to_text(applied.error()));
    const Setting* setting = find_setting(wanted.key);
    if (!has_setting(settings_, wanted.key))
      settings_ = with_setting(settings_, *setting, config_);
    else if (toml_value(*setting, before) != toml_value(*setting, config_))
      throw std::runtime_error(wanted.key + " is already " + toml_value(*setting, before) +
                               ". To change it, edit " + settings_file().string());
  }

  void ask_for(const InitSetting& setting) {
    const std::string key = setting.key;
    const auto given = request_.answers.find(key);
    const std::string typed = given == request_.answers.end() ? "" : given->second;
    if (typed.empty() && has_setting(settings_, key)) return;
    const char* otherwise = key == "mail.from" ? email_.c_str() : setting.otherwise;
    const Question question{setting.question, setting.flag,
                            std::bind_front(fault_of_setting, request_.folder.empty(), key),
                            otherwise ? otherwise : "", otherwise != nullptr};
    add_setting({setting.flag, key, interview_.answer(question, typed)});
  }

  // ---- secrets

  [[nodiscard]] bool has_secret(const std::string& name) const {
    const Variables variables = variables_in(environment_);
    return variables.contains(name) || variables.contains(name + "_FILE");
  }

  void ask_for_secret(const std::string& name, const std::string& text,
                      decltype(Question::check) check = {}) {
    const char* given = std::getenv(name.c_str());
    if (has_secret(name)) {
      if (given && variables_in(environment_)[name] != given)
        say(name + " is already set. To change it, edit " + secrets_file().string() + '.');
      return;
    }
    const Question question{
        .text = text, .source = name, .check = std::move(check), .is_secret = name != "AWS_REGION"};
    environment_ =
        with_variable(environment_, name, interview_.answer(question, given ? given : ""));
  }

  // A new key would open neither the shop's archive nor the keys that sign its tickets.
  [[nodiscard]] bool has_data() const {
    constexpr std::string_view scheme = "file://";
    const std::string& url = config_.archive.url;
    if (request_.for_compose) return false;  // its folders are in a volume
    return (request_.folder.empty() && has_files(package_data)) ||
           (url.starts_with(scheme) && has_files(url.substr(scheme.size())));
  }

  void ask_for_secrets() {
    ask_for_secret("STRIPE_KEY", "Stripe's secret key, sk_live_...", fault_of_stripe_key);
    if (std::getenv("STRIPE_WEBHOOK_SECRET"))
      ask_for_secret("STRIPE_WEBHOOK_SECRET", "The webhook's signing secret");
    if (!config_.mail.smtp_user.empty())
      ask_for_secret("SMTP_PASSWORD", "Password at the mail server");
    if (const std::string& url = config_.archive.url; !url.empty() && !url.starts_with("file://")) {
      ask_for_secret("AWS_ACCESS_KEY_ID", "Access key ID of the bucket");
      ask_for_secret("AWS_SECRET_ACCESS_KEY", "Secret access key of the bucket");
      ask_for_secret("AWS_REGION", "Region of the bucket, such as eu-central-1");
    }
    if (has_data())
      ask_for_secret("USHER_DATA_KEY",
                     "This shop has data. Its USHER_DATA_KEY, or \"new\" if it has never had one",
                     [](std::string& key) {
                       key = key == "new" ? new_secret() : std::string{trimmed(key)};
                       return std::string{};
                     });
    for (const char* name : {"JWT_KEY", "USHER_DATA_KEY", "USHER_OPERATOR_TOKEN"})
      if (!has_secret(name)) environment_ = with_variable(environment_, name, new_secret());
  }

  // The files must be ones that the service starts with.
  void check() {
    auto config = parse_config(settings_, settings_file().string());
    if (!config) throw std::runtime_error(to_text(config.error()) + "\nNothing was written");
    config_ = *std::move(config);
    auto faults = apply_facts(config_, secrets(), /*production=*/true);
    if (!has_secret("STRIPE_WEBHOOK_SECRET"))  // registering the webhook gives one
      std::erase_if(faults, [](const auto& each) { return each.key == "STRIPE_WEBHOOK_SECRET"; });
    if (!faults.empty()) throw std::runtime_error(to_text(faults) + "\nNothing was written");
  }

  // ---- other programs

  void register_at(StripeAccount& stripe) {
    if (has_secret("STRIPE_WEBHOOK_SECRET")) {
      say("Kept the webhook, because STRIPE_WEBHOOK_SECRET is set.");
    } else if (const auto secret = stripe.register_webhook()) {
      save_file(secrets_file(), with_variable(environment_, "STRIPE_WEBHOOK_SECRET", *secret),
                /*is_secret=*/true);
      say("Registered the webhook at Stripe.");
    } else {
      say_failure("The webhook is not registered. " + secret.error());
    }
    if (const auto registered = stripe.register_domain())
      say("The domain is registered at Stripe for Apple Pay and Google Pay.");
    else
      say_failure("The domain is not registered for Apple Pay and Google Pay. " +
                  registered.error());
  }

  [[nodiscard]] std::string caddy_site() const {
    const std::string url = completed_url(config_.server.public_url);
    std::string site{templates::caddy_site};
    return site.replace(site.find(example_host), example_host.size(),
                        url.substr(url.find("//") + 2));
  }

  void set_up_caddy() {
    const fs::path folder = request_.caddy_folder, main = folder / "Caddyfile";
    if (!fs::exists(main))
      return say_failure(main.string() +
                         " does not exist. Install caddy, or pass --no-caddy for another proxy");
    create(folder / "usher.caddy", caddy_site());
    std::string text = text_of_file(main, "");
    if (!text.contains("import usher.caddy")) text += "\nimport usher.caddy\n";
    save(main, text);
  }

  void say_what_follows() {
    if (has_failed_) say("\nCorrect what has failed, and run `usher init` again.");
    say("\nKeep a copy of " + secrets_file().string() + " in a safe place on another machine.");
    say("Without its USHER_DATA_KEY, nobody can read the archive or the keys that sign tickets.");
    if (config_.archive.url.starts_with("file://"))
      say("The archive is " + config_.archive.url +
          ". Put it on another disk, or copy it to another machine.");
    if (!config_.accounts.single_venue && !config_.payments.connect)
      say("Sellers are paid only once you set payments.connect and "
          "payments.platform_fee_basis_points.");
    say("\nStart the shop, and check it:");
    if (request_.for_compose) {
      say("  docker compose up -d\n  docker compose exec usher usher doctor");
    } else {
      if (!request_.without_caddy) say("  sudo systemctl reload caddy");
      say("  sudo systemctl enable --now usher.socket usher.service\n  sudo usher doctor");
    }
    say("\nThen open this link to sign in as " + email_ + " and become the first operator.");
    say("It works once, for 24 hours, and only while the shop has no operator:");
    say(operator_link(config_, secrets(), OperatorLink::first, email_, first_link_ms));
  }

  const InitRequest& request_;
  const fs::path folder_;
  std::string settings_, environment_;  // the two files' texts
  Config config_;
  std::string email_;
  Interview interview_;
  Output out_;
  bool has_failed_ = false;
};

}  // namespace
}  // namespace init_steps

const std::vector<InitSetting>& init_settings() {
  static const std::vector<InitSetting> all{
      {"server.public_url", "--host", "Host name of the shop, such as tickets.example.com"},
      {"accounts.single_venue", "--venue", "Does the shop sell only your own shows (yes or no)",
       "yes"},
      {"payments.currency", "--currency", "Currency, such as eur; it cannot be changed later"},
      {"mail.smtp_url", "--smtp", "Mail server, such as mail.example.com:587"},
      {"mail.smtp_user", "--smtp-user", "User name at the mail server, if it needs one", ""},
      {"mail.from", "--mail-from", "Sender of the shop's mail", ""},
      {"archive.url", "--archive",
       "Place for the archive, which must outlive this disk: a bucket (s3://BUCKET/PREFIX), or "
       "/var/lib/usher.archive if you mount another disk there"},
      {"payments.stripe_publishable_key", "--stripe-publishable-key",
       "Stripe's publishable key, pk_live_..."}};
  return all;
}

int init(const InitRequest& request) { return init_steps::Setup{request}.run(); }

}  // namespace usher::cli
