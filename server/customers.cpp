#include "server/customers.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/market/core/numbers.hpp"
#include "actors/market/mail/mailer.hpp"
#include "actors/market/mail/printer_pool.hpp"
#include "actors/market/wiring/node.hpp"
#include "base/host_port.hpp"
#include "base/log/log.hpp"
#include "server/settings.hpp"

namespace usher::cli {
namespace {

bool is_local_mail_server(const std::string& smtp_url) {
  const auto url =
      base_url("http" + smtp_url.substr(std::min(smtp_url.find(':'), smtp_url.size())));
  return url &&
         (url->at.host == "localhost" || url->at.host == "127.0.0.1" || url->at.host == "::1");
}

MailerOptions mailer_options(const Config& config, const Secrets& secrets,
                             const std::string& address) {
  MailerOptions options;
  options.transport = transport_options(config, secrets);
  options.from = config.mail.from;
  options.from_name = config.mail.from_name;
  options.reply_to = config.mail.reply_to;
  options.public_url =
      completed_url(config.server.public_url.empty() ? address : config.server.public_url);
  options.currency = currency_of(config);
  options.step_ms = config.actors.ask_deadline_ms;
  options.workers = config.mail.workers;
  return options;
}

}  // namespace

MailTransportOptions transport_options(const Config& config, const Secrets& secrets) {
  return {.smtp_url = config.mail.smtp_url,
          .requires_tls =
              config.mail.starttls == "always" ||
              (config.mail.starttls == "auto" && !is_local_mail_server(config.mail.smtp_url)),
          .user = config.mail.smtp_user,
          .password = secrets.smtp_password.value_or(""),
          .ca_file = config.mail.ca_file,
          .timeout_ms = config.mail.timeout_ms,
          .folder = config.mail.folder};
}

WaitingRoom::Rules room_rules_of(const Config& config, GatewayRates gateway) {
  constexpr std::uint64_t gateway_calls_per_order = 2;  // create and confirm
  WaitingRoom::Rules rules;
  rules.per_second = config.waiting_room.admissions_per_second;
  for (const auto limit : {static_cast<std::uint64_t>(gateway.per_endpoint),
                           static_cast<std::uint64_t>(gateway.total + 1) / gateway_calls_per_order})
    if (limit > 0) rules.per_second = std::min(rules.per_second, limit);
  rules.grace_ms = config.waiting_room.grace_ms;
  rules.admission_ms = config.waiting_room.admission_time_ms;
  return rules;
}

struct Customers::Impl {
  Impl(const Config& settings, const Secrets& keys, Node& node)
      : config(settings),
        secrets(keys),
        runtime(node.runtime()),
        market(node.market()),
        printers(config.pdf.workers, config.pdf.queue_max) {
    if (config.mail.is_on()) mail_printer.emplace(market, node.queries(), config.mail.workers);
  }

  const Config& config;
  const Secrets& secrets;
  const Runtime& runtime;
  Market& market;
  PrinterPool printers;
  MailGauges gauges;
  std::optional<Mailer> mailer;
  std::atomic<Mailer*> running_mailer{nullptr};  // for the thread that reports commits
  std::optional<MailPrinter> mail_printer;       // its threads call the mailer, so it ends first
};

Customers::Customers(const Config& config, const Secrets& secrets, Node& node)
    : impl_(std::make_unique<Impl>(config, secrets, node)) {}
Customers::~Customers() = default;

Task<std::string> Customers::print(UserId user, Printout content) {
  return impl_->printers.print(std::move(user), std::move(content));
}

void Customers::start_mail(const std::string& key, const std::string& address) {
  const Config& config = impl_->config;
  if (!config.mail.is_on()) return;
  if (config.mail.smtp_url.empty())
    log::info("no mail server is set: writing mail as .eml files",
              {{"folder", config.mail.folder}});
  MailerOptions options = mailer_options(config, impl_->secrets, address);
  options.link_key = key;
  impl_->mailer.emplace(impl_->market, impl_->mail_printer.value(), std::move(options),
                        impl_->gauges);
  impl_->running_mailer = &*impl_->mailer;
  impl_->mailer->wake();  // for a commit since its first read
}

void Customers::see(const std::vector<FeedRecord>& committed) {
  const auto queues_mail = [&runtime = impl_->runtime](const FeedRecord& each) {
    const auto type = static_cast<RecordType>(each.record.type);
    return (type == RecordType::mail_queued || type == RecordType::mail_requeued) &&
           runtime.epochs[each.record.shard] != 0;
  };
  if (Mailer* mailer = impl_->running_mailer; mailer && std::ranges::any_of(committed, queues_mail))
    mailer->wake();
}

void Customers::stop() {
  impl_->running_mailer = nullptr;
  impl_->printers.stop();
  if (impl_->mailer) impl_->mailer->stop();
  if (impl_->mail_printer) impl_->mail_printer->stop();
}

void Customers::add_figures(std::vector<http::Figure>& figures) const {
  const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
    figures.push_back({name, help, static_cast<double>(value), http::Figure::Kind::counter});
  };
  const MailGauges& mail = impl_->gauges;
  figures.push_back({"usher_mail_waiting", "Mails in the outbox of the shards that this node leads",
                     static_cast<double>(mail.waiting.load())});
  figures.push_back({"usher_mail_failing",
                     "1 if mail waits and this node's last attempt to send one has failed",
                     mail.is_failing && mail.waiting > 0 ? 1.0 : 0.0});
  counter("usher_mail_sent_total", "Mails delivered to the server or folder", mail.sent);
  counter("usher_mail_pdfs_total", "PDFs that this node has rendered for mail",
          impl_->mail_printer ? impl_->mail_printer->printed() : 0);
  counter("usher_mail_failures_total", "Attempts that failed and will be retried", mail.failures);
  counter("usher_mail_dropped_total",
          "Mails that were refused, expired, over an address's limit or without a recipient",
          mail.dropped);
}

}  // namespace usher::cli
