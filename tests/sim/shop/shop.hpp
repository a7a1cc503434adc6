// One seeded run of the whole shop: the cluster, the bank, the people and the judge's books.
// docs/internals/testing.md explains how a feature joins it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tests/sim/placement/moving_cluster.hpp"
#include "tests/sim/shop/bank.hpp"
#include "tests/sim/shop/books.hpp"
#include "tests/sim/shop/client.hpp"
#include "tests/sim/shop/requests.hpp"
#include "tests/sim/shop/restored_node.hpp"
#include "tests/sim/shop/theatre/books.hpp"

namespace usher::sim::shop {

using Counts = std::map<std::string, int>;

inline constexpr DurationMs payout_delay_ms = 2'000;
inline const Principal the_operator = Principal::the_operator();

struct Person {
  UserId id;
  Email email;
  bool is_active = true;                               // otherwise blocked or closed
  std::vector<std::pair<TimeMs, TimeMs>> blocks = {};  // from acknowledged until lifted
};

struct Listed {
  UserId seller;
  Cents price = 0;
};

// The production of the seated show. Its other dates are far ahead, and nobody buys them.
struct Season {
  ProductionId id;
  std::set<ShowId> other_dates;
  std::string picture;
  std::string description;
  std::set<std::uint64_t> held_seats;
  bool is_ready = false;  // it is published, and nobody is changing it
};

// The first seller's own organisation.
struct Team {
  std::map<UserId, MemberRole> roles;  // without the seller
  bool is_busy = false;
};

// With the seats that were sold when it was sent, each with its number of codes and its holder.
struct Announcement {
  const ShowFacts* show = nullptr;
  std::uint64_t number = 0;
  std::vector<std::tuple<const Seat*, std::size_t, UserId>> seats;
};

// The members are destroyed from the last to the first, and a node that stops still answers.
struct Shop {
  explicit Shop(Seed from);

  // These four reach the restored node, once there is one.
  [[nodiscard]] TimeMs now() const { return restored ? restored->now() : cluster.now(); }
  [[nodiscard]] Market* market() { return restored ? &restored->market() : cluster.market(); }
  void jump(DurationMs ms);
  void tick();
  void switch_connect();  // for the judge, and for each node that starts from now on

  [[nodiscard]] Person& any_person() { return people[dice.below(people.size())]; }
  [[nodiscard]] Person& person(const UserId& id);
  template <class AnId>
  [[nodiscard]] AnId new_id(Slot slot = 0) {
    return AnId::draw(now() * 1'000, slot, dice.bits());
  }
  [[nodiscard]] OnceKey new_key();
  void count(const std::string& what) { ++counts[what]; }
  void expect(bool holds, const std::string& check, const std::string& otherwise);
  // Adds a line to the story of the sale's tickets, which is printed with a finding.
  void note(Sale& sale, const std::string& what);

  const Seed seed;
  const bool has_webhooks;
  bool is_open = true;            // people still start something new
  bool awaits_restart = false;    // with other settings
  std::size_t managed_shows = 0;  // each has a story that lasts while the shop is open
  Dice dice;
  Counts counts;
  Bank bank;
  JudgesBooks books;
  theatre::Theatre theatre{bank, books};
  std::vector<Person> people;  // the sellers come first
  Season season;
  Team team;
  std::set<UserId> closed_accounts;
  std::set<OrderId> unanswered_orders;  // their buyers wanted a resale, and got a free place
  std::map<TicketId, Listed> listings;
  std::vector<Sale*> first_sales;  // that are paid
  std::map<RefundId, RefundRequest> refused_refunds;
  std::map<MailId, MailRequest> sent_mails;
  std::vector<Announcement> announcements;
  std::map<std::pair<UserId, std::string>, std::pair<OrderId, Cents>> documents;  // by number
  std::map<OrderId, std::string> notes;                                           // by first sale
  Client client;
  MarketOptions options;
  MovingCluster cluster;
  std::optional<RestoredNode> restored;
};

}  // namespace usher::sim::shop
