// Finds a seller's orders in one shard by the name or address of their contact. It is in memory and
// follows the log with the totals, because no key in the database may contain personal data. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/contact.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

struct ContactSearch {
  UserId seller;  // empty: any
  std::string text;
  std::optional<Slot> slot;  // of the only show that matters
  std::size_t found_max = 0;
  bool is_address = false;  // the text is a whole address, and no order with it may be missed
};

class ContactIndex {
 public:
  static constexpr std::size_t examined_max = 2'000;  // by one search

  void set(const OrderId& order, const UserId& seller, const Contact& contact);
  void erase(const OrderId& order);
  // Those that contain every word of the text, and have a word that begins like its longest. Of too
  // many with one word, the newest are found.
  [[nodiscard]] std::set<OrderId> find(const ContactSearch& search) const;
  [[nodiscard]] std::size_t bytes() const;  // an estimate

  bool operator==(const ContactIndex&) const = default;
  friend auto fields(As<ContactIndex> auto& x) { return std::tie(x.orders_, x.words_); }

 private:
  struct Known {
    UserId seller;
    std::string text;  // folded
    bool operator==(const Known&) const = default;
  };
  using Words = std::set<std::pair<std::string, OrderId>>;

  std::map<OrderId, Known> orders_;
  std::map<UserId, Words> words_;  // by seller
};

}  // namespace usher
