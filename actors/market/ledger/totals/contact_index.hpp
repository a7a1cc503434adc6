// Finds a seller's orders in one shard by the name or address of their contact. It is in memory and
// follows the log with the totals, because no stored key may contain personal data. Pure.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/contact.hpp"

namespace usher {

struct ContactSearch {
  UserId seller;  // empty: any
  std::string text;
  std::optional<Slot> slot;  // of the only show that matters
  std::size_t found_max = 0;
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

 private:
  struct Known {
    std::string prefix;  // of its keys, for the seller
    std::string text;    // folded
  };

  std::set<std::string> prefixes_;
  std::map<OrderId, Known> orders_;
  std::set<std::pair<std::string, OrderId>> words_;
};

}  // namespace usher
