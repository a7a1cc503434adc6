// The judge's books of the theatre: a seller of its own, whose patrons buy baskets, seasons and
// gift cards, and exchange tickets. They hold only what people did. Every amount follows from that.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/market/domain/venues/season.hpp"
#include "tests/sim/shop/books.hpp"

namespace usher::sim::shop::theatre {

inline constexpr Cents tax_percent = 7;
// For each ticket. Every ticket costs more.
inline constexpr Cents exchange_fee = 120;
inline constexpr Cents return_fee = 170;

struct Night {
  ShowId id;
  std::map<std::string, Cents> prices;  // by category, with tax
  bool is_cancelled = false;            // set when the request is sent
};

enum class Channel { account, guest, box_office };

struct Purchase;

// A patron has one episode at a time, so that the judge knows the order of events.
struct Patron {
  Channel channel = Channel::account;
  UserId id;  // of the account; otherwise it only stands for the address
  Email email;
  std::vector<Purchase*> purchases = {};
  std::set<OrderId> touched = {};  // by the present episode
  bool is_busy = false;
  std::string story = {};  // printed with a finding
};

struct Place {
  TicketId ticket;
  Cents price = 0;
  bool is_used = false;
  bool is_refunded = false;
  bool is_refunded_by_seller = false;
  Purchase* resale = nullptr;  // the latest attempt
};

// What a gift card, or some tickets of an order, give to a basket.
struct Source {
  Purchase* from = nullptr;
  Cents amount = 0;
  std::vector<TicketId> tickets = {};
  Cents fee = 0;  // for each of them
};

struct Purchase {
  enum class Kind { tickets, gift_card, basket };

  Kind kind = Kind::tickets;
  OrderId id;
  Patron* patron = nullptr;
  UserId buyer;
  UserId payee;
  Cents total = 0;  // of a basket: only what its own payment charges

  // ---- tickets
  Night* night = nullptr;
  std::vector<Place> places = {};
  std::optional<TimeMs> link_at = {};  // of a guest
  std::vector<Purchase*> season = {};  // its nights, also after an exchange
  bool is_resale = false;
  bool is_released = false;  // early, by the operator

  // ---- a gift card
  std::map<RefundId, Cents> asked_refunds = {};
  Cents refunded = 0;

  // ---- a basket
  std::vector<Purchase*> orders = {};
  std::vector<Source> sources = {};

  std::vector<Purchase*> baskets = {};  // all that have named it, the earliest first
  bool has_own_payment = false;         // it has paid, with or without money
  TimeMs paid_at = 0;                   // when the patron knew; 0: never
  std::optional<PaymentId> charge = {};
  bool is_at_counter = false;     // its own payment is in the till
  bool is_counter_money = false;  // of a basket: the seller has the money for its orders
  Cents paid_from_till = 0;
  bool is_disputed = false;  // and the shop knows that

  [[nodiscard]] const Purchase* paying_basket() const;
  [[nodiscard]] bool is_paid() const { return has_own_payment || paying_basket(); }
  [[nodiscard]] bool is_cancelled() const { return night && night->is_cancelled; }
  [[nodiscard]] bool has_counter_money() const;
  [[nodiscard]] const Source* exchange_of(const Place& place) const;
  // The orders of a basket, and of all the exchanges and returns that have followed.
  [[nodiscard]] std::vector<Purchase*> bought() const;
  [[nodiscard]] std::vector<Purchase*> replacements() const;
  // Itself, and all whose value has reached it.
  [[nodiscard]] std::vector<const Purchase*> origins() const;
};

// How the total of a paid purchase is divided in the end.
struct Shares {
  Cents back = 0;  // to its card, from the till, or to the basket that has paid it
  Cents on_card = 0;
  Cents kept = 0;  // for the payee and the shop; a chargeback can make it negative
  Cents commission = 0;
};

class Theatre {
 public:
  Theatre(const Bank& bank, const JudgesBooks& shop) : bank_(bank), shop_(shop) {}

  [[nodiscard]] bool has_person(const UserId& user) const;
  [[nodiscard]] bool admits(const Purchase& order, const Place& place) const;
  [[nodiscard]] Returned returned(const Purchase& purchase) const;
  // What has to go back because of refunds, exchanges and cancellations.
  [[nodiscard]] Cents promised(const Purchase& purchase) const;
  [[nodiscard]] Shares shares(const Purchase& purchase) const;
  [[nodiscard]] Cents balance(const Purchase& card) const;  // negative if it is overdrawn
  [[nodiscard]] std::map<UserId, Cents> shares_of_payees() const;

  UserId seller;
  TimeMs ends_at = 0;  // of every night
  TimeMs cancels_from = 0;
  std::deque<Night> nights;
  std::vector<usher::Season> seasons;
  std::deque<Patron> patrons;
  std::map<OrderId, Purchase> purchases;
  std::vector<Purchase*> shared_cards;  // any patron may use them
  bool pays_back_all = false;           // the box office pays whatever it owes
  bool is_restored = false;

 private:
  struct Returns {
    std::vector<Cents> to_sources;
    Cents to_own_payment = 0;
  };
  [[nodiscard]] Returns returns_of(const Purchase& basket) const;
  [[nodiscard]] Cents given(const Purchase& source) const;  // less what has come back
  [[nodiscard]] Cents granted(const Purchase& order, const Place& place) const;

  const Bank& bank_;
  const JudgesBooks& shop_;
};

}  // namespace usher::sim::shop::theatre
