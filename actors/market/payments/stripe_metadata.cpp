#include "actors/market/payments/stripe_metadata.hpp"

#include <algorithm>
#include <charconv>
#include <string_view>

#include "actors/market/payments/stripe_objects.hpp"
#include "base/utf8.hpp"

namespace usher::stripe {
namespace {

// The bound keeps sums of times and amounts far from overflow.
std::optional<std::int64_t> metadata_number(std::string_view text) {
  constexpr std::int64_t most = std::int64_t{1} << 53;
  std::int64_t number = 0;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number);
  if (read.ec != std::errc{} || read.ptr != end || number < 0 || number > most) return std::nullopt;
  return number;
}

UserId metadata_user(const Json& object, const char* name) {
  if (UserId guest{metadata_at(object, name)}; order_of_guest(guest)) return guest;
  return {id_at(at_path(object, {"metadata"}), name)};
}

// The positions of all lines of the largest order take 489 bytes.
void add_lines(Form& form, const char* key, const std::vector<std::uint64_t>& lines) {
  static_assert(Order::lines_max <= 150, "the positions must fit into one metadata value");
  std::string text;
  for (const std::uint64_t line : lines) text += (text.empty() ? "" : ",") + std::to_string(line);
  if (!text.empty()) form.emplace_back(key, text);
}

std::optional<std::vector<std::uint64_t>> read_lines(const Json& object, const char* name) {
  std::vector<std::uint64_t> lines;
  const std::string text = metadata_at(object, name);
  for (std::string_view rest = text; !rest.empty();) {
    const std::size_t end = std::min(rest.find(','), rest.size());
    const auto line = metadata_number(rest.substr(0, end));
    if (!line || lines.size() >= Order::lines_max) return std::nullopt;
    lines.push_back(static_cast<std::uint64_t>(*line));
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return lines;
}

void add_unless_empty(Form& form, const char* key, const std::string& text) {
  if (!text.empty()) form.emplace_back(key, metadata_value(text));
}

// A reseller who is paid out is the payee, and is not named again.
void add_resale(Form& form, const ResaleOrigin& resale) {
  form.emplace_back("metadata[resold]", resale.ticket.hex());
  form.emplace_back("metadata[resold_from]", resale.from.hex());
  if (!resale.by_payout) form.emplace_back("metadata[reseller]", resale.reseller.text);
}

std::optional<ResaleOrigin> read_resale(const Json& object) {
  const auto ticket = TicketId::parse(metadata_at(object, "resold"));
  const auto from = OrderId::parse(metadata_at(object, "resold_from"));
  if (!ticket || !from) return std::nullopt;
  const bool by_payout = metadata_at(object, "reseller").empty();
  return ResaleOrigin{*ticket, *from, metadata_user(object, by_payout ? "payee" : "reseller"),
                      by_payout};
}

}  // namespace

std::string metadata_value(const std::string& text) {
  constexpr std::size_t value_bytes_max = 500;
  return std::string{utf8_prefix(text, value_bytes_max)};
}

void add_origin(Form& form, const Order::GatewayCall& call) {
  const Books& books = call.payment.books.value();
  form.emplace_back("metadata[buyer]", call.buyer.text);
  add_unless_empty(form, "metadata[buyer_email]", call.buyer_address.value_or(""));
  add_unless_empty(form, "metadata[payee]", books.payee.text);
  add_unless_empty(form, "metadata[payee_email]", call.payee_address);
  add_unless_empty(form, "metadata[reseller_email]", call.reseller_address);
  if (call.resale) add_resale(form, *call.resale);
  if (!books.hold) return;
  // The charge itself shows the fee of a payment that is not held.
  form.emplace_back("metadata[fee_minor]", std::to_string(call.payment.terms.fee.minor));
  form.emplace_back("metadata[hold_ms]", std::to_string(books.hold->delay_ms));
}

PaymentOrigin read_origin(const Json& object, const Currency& currency) {
  PaymentOrigin origin;
  origin.order = OrderId::parse(metadata_at(object, "order"));
  origin.buyer = metadata_user(object, "buyer");
  origin.resale = read_resale(object);
  origin.other_refunds = read_other_refunds(object);
  origin.other_lines = read_other_lines(object);
  origin.address = metadata_at(object, "buyer_email");
  if (origin.address.empty()) origin.address = id_at(at_path(object, {"billing_details"}), "email");
  if (origin.address.empty()) origin.address = id_at(object, "receipt_email");
  origin.title = words(metadata_at(object, "ticket"), "your tickets");
  origin.intent = id_at(object, "payment_intent");
  origin.books.payee = metadata_user(object, "payee");
  origin.payee_address = metadata_at(object, "payee_email");
  origin.reseller_address = metadata_at(object, "reseller_email");
  origin.destination = id_at(at_path(object, {"transfer_data"}), "destination");
  origin.fee = parse_amount(object, "charge", "application_fee_amount", currency).value_or(Money{});
  if (const auto delay_ms = metadata_number(metadata_at(object, "hold_ms"))) {
    origin.books.hold = PayoutHold{*delay_ms};
    origin.fee.minor = metadata_number(metadata_at(object, "fee_minor")).value_or(0);
  }
  return origin;
}

void add_other_refunds(Form& form, Money total, const std::vector<std::uint64_t>& lines) {
  form.emplace_back("metadata[other_refunds_minor]", std::to_string(total.minor));
  add_lines(form, "metadata[other_lines]", lines);
}

std::vector<std::uint64_t> read_other_lines(const Json& charge) {
  return read_lines(charge, "other_lines").value_or(std::vector<std::uint64_t>{});
}

Money read_other_refunds(const Json& charge) {
  return {metadata_number(metadata_at(charge, "other_refunds_minor")).value_or(0)};
}

void add_converted_payout(Form& form, Money amount, const Currency& currency) {
  form.emplace_back("metadata[converted_from]", std::string{currency.code});
  form.emplace_back("metadata[amount_minor]", std::to_string(amount.minor));
}

std::optional<Money> read_converted_payout(const Json& transfer, const Currency& currency) {
  const auto minor = metadata_number(metadata_at(transfer, "amount_minor")).value_or(0);
  if (minor == 0 || metadata_at(transfer, "converted_from") != currency.code) return std::nullopt;
  return Money{minor};
}

void add_purpose(Form& form, const RefundPurpose& purpose) {
  form.emplace_back("metadata[attempt]", std::to_string(purpose.attempt));
  add_lines(form, "metadata[lines]", purpose.lines);
  if (purpose.relist) form.emplace_back("metadata[relist]", "true");
  if (purpose.reverses_transfer) form.emplace_back("metadata[reverses]", "true");
  if (purpose.kept) form.emplace_back("metadata[kept_minor]", std::to_string(purpose.kept->minor));
}

std::optional<RefundPurpose> read_purpose(const Json& refund) {
  const auto attempt = metadata_number(metadata_at(refund, "attempt"));
  auto lines = read_lines(refund, "lines");
  if (!attempt || !lines) return std::nullopt;
  RefundPurpose purpose{*std::move(lines), metadata_at(refund, "relist") == "true",
                        static_cast<std::uint64_t>(*attempt),
                        metadata_at(refund, "reverses") == "true"};
  if (const auto kept = metadata_number(metadata_at(refund, "kept_minor")))
    purpose.kept = Money{*kept};
  return purpose;
}

}  // namespace usher::stripe
