#include "actors/market/events/subscription_rows.hpp"

#include "base/bytes.hpp"

namespace usher {

std::string service_prefix(const std::string& service) { return ByteWriter{}.text(service).take(); }

std::string row_key_of(const SubscriptionId& id) {
  return ByteWriter{}.text(id.service).text(id.name).take();
}

std::vector<ViewRow> rows_of(const SubscriptionId& id, const Subscription::State& state) {
  if (state.is_deleted) return {};
  return {{View::subscriptions, row_key_of(id)}};
}

std::vector<ViewRow> rows_of(const TokenId& id, const ServiceToken::State& state) {
  if (state.is_revoked) return {};
  const std::string_view bytes{reinterpret_cast<const char*>(id.bytes.data()), id.bytes.size()};
  return {{View::service_tokens, ByteWriter{}.sorted_i64(state.issued_at).raw(bytes).take()}};
}

}  // namespace usher
