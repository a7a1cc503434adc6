// The bodies of requests about baskets, exchanges, seasons and gift cards.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"
#include "actors/market/domain/venues/season.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

inline constexpr std::size_t season_name_length_max = 200;           // characters
inline constexpr std::size_t season_description_length_max = 2'000;  // likewise
inline constexpr std::int64_t gift_card_value_max = 10'000;  // in dollars, or 100 times that in yen

struct OrderWithToken {
  OrderId id;
  std::string token = {};  // a guest's, or empty
};

struct BasketForm {
  struct Card {
    std::string code;
    std::optional<Money> most = {};
  };
  std::vector<OrderWithToken> orders = {};
  std::vector<Card> gift_cards = {};
  std::optional<Money> due = {};
  std::string token = {};  // or a payment method
  std::optional<Tender> counter = {};
};
[[nodiscard]] Validated<BasketForm> read_basket(const JsonValue& body,
                                                const ValidationLimits& limits);

struct SurrenderForm {
  OrderWithToken order = {};
  std::vector<TicketId> tickets = {};
  bool waives_fee = false;
  bool wants_gift_card = false;
};
// The field `exchange` of an order, if it has one.
[[nodiscard]] Validated<std::optional<SurrenderForm>> read_exchange(const JsonValue& body);
// {ticketIds?, giftCard?, waiveFee?}
[[nodiscard]] Validated<SurrenderForm> read_return(const JsonValue& body);

[[nodiscard]] Validated<Season> read_season_form(const JsonValue& body, const SeasonId& id,
                                                 const ValidationLimits& limits);

struct GiftCardForm {
  Money value;
  std::optional<Tender> counter = {};
};
[[nodiscard]] Validated<GiftCardForm> read_gift_card(const JsonValue& body,
                                                     const ValidationLimits& limits);
[[nodiscard]] Validated<std::string> read_gift_card_code(const JsonValue& body);

}  // namespace usher::http
