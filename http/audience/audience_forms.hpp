// The bodies of requests about the box office, reservations, gifts and messages to holders.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/audience/reservations.hpp"
#include "actors/market/domain/shows/show_message.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "http/core/form.hpp"

namespace usher::http {

// The fields of a sale at the box office that an order does not have.
extern const Form<AtCounter> counter_sale_form;

extern const Form<std::vector<WantedMove>> moves_form;  // {moves: [{from, to}]}
extern const Form<Receipt> receipt_form;  // {payment, amount?}. An absent amount is zero
extern const Form<ShowMessage> message_form;

// {payBy?}: a local time, or a date, which lasts until its end. It is at most the end of the show.
// The default is two weeks, or the start of the show if that is sooner.
struct PayBy {
  const Occasion* show = nullptr;
  TimeMs now = 0;
  TimeMs deadline = 0;
};
extern const Form<PayBy> pay_by_form;
[[nodiscard]] Validated<TimeMs> read_pay_by(const Body& body, const Occasion& show, TimeMs now);

struct OrderSearch {
  static constexpr std::size_t length_max = 300;  // an address or a ticket's code fits
  std::string text;
  std::optional<ShowId> show;
};
extern const Form<OrderSearch> search_form;

struct WantedGift {
  std::vector<TicketId> tickets;  // sorted
  std::string email;              // may be empty
};
extern const Form<WantedGift> gift_form;

}  // namespace usher::http
