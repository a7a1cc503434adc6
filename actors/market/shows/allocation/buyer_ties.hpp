// Which buyers of a show have used the same session or mailbox, and so share its limit per buyer.
// It is kept only in memory, so the journal links no buyers to each other. Pure.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace usher {

class BuyerTies {
 public:
  void add(const std::vector<std::uint64_t>& ties, const std::string& buyer) {
    for (const std::uint64_t tie : ties) pairs_.emplace(tie, buyer);
  }

  // The other buyers with one of these ties.
  [[nodiscard]] std::set<std::string> others(const std::vector<std::uint64_t>& ties,
                                             const std::string& buyer) const {
    std::set<std::string> found;
    for (const std::uint64_t tie : ties)
      for (auto each = pairs_.lower_bound({tie, {}}); each != pairs_.end() && each->first == tie;
           ++each)
        if (each->second != buyer) found.insert(each->second);
    return found;
  }

  // Forgets the buyers without tickets, each time that the number of ties has doubled.
  template <class HasTickets>
  void prune(HasTickets has_tickets) {
    constexpr std::size_t size_min = 64;
    if (pairs_.size() < prune_at_) return;
    std::erase_if(pairs_, [&](const auto& each) { return !has_tickets(each.second); });
    prune_at_ = std::max(2 * pairs_.size(), size_min);
  }

  [[nodiscard]] std::size_t size() const { return pairs_.size(); }

 private:
  std::set<std::pair<std::uint64_t, std::string>> pairs_;
  std::size_t prune_at_ = 0;
};

}  // namespace usher
