// The bodies of requests about baskets, exchanges, seasons and gift cards.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"
#include "actors/market/domain/venues/season.hpp"
#include "http/core/form.hpp"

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
extern const Form<BasketForm> basket_form;

struct SurrenderForm {
  OrderWithToken order = {};
  std::vector<TicketId> tickets = {};
  bool waives_fee = false;
  bool wants_gift_card = false;
};
extern const Form<std::optional<SurrenderForm>> exchange_form;  // {exchange?}, of an order
extern const Form<SurrenderForm> return_form;  // {ticketIds?, giftCard?, waiveFee?}

extern const Form<Season> season_form;

struct GiftCardForm {
  Money value;
  std::optional<Tender> counter = {};
};
extern const Form<GiftCardForm> gift_card_form;
extern const Form<std::string> gift_card_code_form;

}  // namespace usher::http
