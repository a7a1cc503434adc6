#include "actors/market/payments/stripe_webhook.hpp"

#include <openssl/crypto.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <charconv>

#include "actors/market/core/sealing.hpp"
#include "actors/market/payments/stripe_json.hpp"
#include "base/hex.hpp"
#include "base/text.hpp"

namespace usher::stripe {
namespace {

struct SignatureHeader {
  std::string_view time;
  std::vector<std::string> signatures;  // decoded
};

SignatureHeader split_signature(std::string_view header) {
  SignatureHeader parts;
  while (!header.empty()) {
    const auto end = std::min(header.find(','), header.size());
    const auto item = trimmed(header.substr(0, end), " ");
    header.remove_prefix(std::min(end + 1, header.size()));
    if (item.starts_with("t=")) parts.time = item.substr(2);
    if (item.starts_with("v1=")) parts.signatures.push_back(from_hex(item.substr(3)).value_or(""));
  }
  return parts;
}

bool is_signed_with(const std::string& secret, const std::string& payload,
                    const std::vector<std::string>& signatures) {
  unsigned char mac[EVP_MAX_MD_SIZE];
  unsigned int size = 0;
  if (secret.empty() ||
      !HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
            reinterpret_cast<const unsigned char*>(payload.data()), payload.size(), mac, &size))
    return false;
  return std::any_of(signatures.begin(), signatures.end(), [&](const std::string& given) {
    return given.size() == size && CRYPTO_memcmp(given.data(), mac, size) == 0;
  });
}

std::optional<SyncTopic> event_topic(std::string_view type) {
  if (type.starts_with("charge.dispute.")) return SyncTopic::disputes;
  if (type.starts_with("refund.") || type.starts_with("charge.refund")) return SyncTopic::refunds;
  // These two only echo our own calls.
  if (type == "payment_intent.created" || type == "payment_intent.requires_action")
    return std::nullopt;
  if (type.starts_with("payment_intent.") || type == "charge.succeeded") return SyncTopic::payment;
  return std::nullopt;
}

}  // namespace

std::expected<void, std::string> verify_signature(std::string_view header, std::string_view body,
                                                  const std::vector<std::string>& secrets,
                                                  TimeMs now, DurationMs tolerance_ms) {
  using Invalid = std::unexpected<std::string>;
  const auto parts = split_signature(header);
  std::int64_t signed_s = 0;
  const char* end = parts.time.data() + parts.time.size();
  const auto number = std::from_chars(parts.time.data(), end, signed_s);
  if (number.ec != std::errc{} || number.ptr != end || parts.signatures.empty())
    return Invalid{"Stripe-Signature must have the form t=SECONDS,v1=HEX"};
  const std::string payload = std::string{parts.time}.append(".").append(body);
  if (std::none_of(secrets.begin(), secrets.end(), [&](const std::string& secret) {
        return is_signed_with(secret, payload, parts.signatures);
      }))
    return Invalid{"Stripe-Signature does not match the body and STRIPE_WEBHOOK_SECRET"};
  if (signed_s < (now - tolerance_ms) / 1'000 || signed_s > (now + tolerance_ms) / 1'000)
    return Invalid{"The time in Stripe-Signature is outside payments.webhook_tolerance"};
  return {};
}

std::string probe_mark(std::string_view key) { return to_hex(hmac_of(key, "webhook probe")); }

std::expected<WebhookHint, std::string> parse_event(std::string_view body) {
  using Invalid = std::unexpected<std::string>;
  const Json event = parsed(body);
  const auto type = text_at(event, "type");
  if (type.empty()) return Invalid{"The event must be a JSON object with a type"};
  const auto topic = event_topic(type);
  if (!topic) return WebhookHint{};
  const Json& object = at_path(event, {"data", "object"});
  const auto id = id_at(object, "id");
  if (id.empty()) return Invalid{"The event has no valid data.object.id"};
  const auto order = OrderId::parse(metadata_at(object, "order"));
  for (const char* parent : {"payment_intent", "charge"})
    if (auto reference = id_at(object, parent); !reference.empty())
      return WebhookHint{*topic, std::move(reference), order};
  // The id of a charge that completed late is not in the journal yet.
  if (type == "charge.succeeded")
    if (const auto payment = PaymentId::parse(metadata_at(object, "payment")))
      return WebhookHint{*topic, payment->hex(), order};
  return WebhookHint{*topic, id, order};
}

}  // namespace usher::stripe
