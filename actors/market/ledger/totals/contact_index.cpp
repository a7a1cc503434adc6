#include "actors/market/ledger/totals/contact_index.hpp"

#include <algorithm>
#include <cctype>
#include <sstream>

#include "base/text.hpp"

namespace usher {
namespace contact_words {
namespace {

// The domain of an address is left out, because many people share it.
std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words(1);
  bool is_domain = false;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    is_domain = c == '@' || (is_domain && c != ' ');
    if (!is_domain && (byte >= 0x80 || std::isalnum(byte) != 0))
      words.back() += c;
    else if (!words.back().empty())
      words.emplace_back();
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

bool has_all_parts(const std::string& text, const std::string& wanted) {
  std::istringstream parts{wanted};
  for (std::string part; parts >> part;)
    if (!text.contains(trimmed(part, ","))) return false;
  return true;
}

}  // namespace
}  // namespace contact_words

void ContactIndex::set(const OrderId& order, const UserId& seller, const Contact& contact) {
  erase(order);
  Known known{seller, folded(contact.name + ' ' + contact.email)};
  const auto words = contact_words::words_of(known.text);
  for (const std::string& word : words) words_[seller].emplace(word, order);
  if (!words.empty()) orders_.emplace(order, std::move(known));
}

void ContactIndex::erase(const OrderId& order) {
  const auto known = orders_.extract(order);
  if (!known) return;
  Words& words = words_[known.mapped().seller];
  for (const std::string& word : contact_words::words_of(known.mapped().text))
    words.erase({word, order});
  if (words.empty()) words_.erase(known.mapped().seller);
}

std::set<OrderId> ContactIndex::find(const ContactSearch& search) const {
  const std::string wanted = folded(search.text);
  const auto words = contact_words::words_of(wanted);
  if (words.empty()) return {};
  const std::string longest =
      std::ranges::max(words, {}, [](const std::string& word) { return word.size(); });
  std::set<OrderId> found;
  std::size_t examined = 0;
  // A domain has several spellings, so the caller compares that.
  const std::string local_part = ' ' + wanted.substr(0, wanted.rfind('@') + 1);
  const auto look_in = [&](const Words& known) {
    const auto first = known.lower_bound({longest, OrderId{}});
    if (search.is_address) {
      for (auto each = first; each != known.end() && each->first == longest; ++each)
        if ((' ' + orders_.at(each->second).text).contains(local_part)) found.insert(each->second);
      return;
    }
    auto each = known.lower_bound({longest + '\xff', OrderId{}});  // no text has this byte
    while (each != first && found.size() < search.found_max && examined++ < examined_max) {
      const OrderId& order = (--each)->second;
      if (order.slot() == search.slot.value_or(order.slot()) &&
          contact_words::has_all_parts(orders_.at(order).text, wanted))
        found.insert(order);
    }
  };
  if (search.seller.text.empty())
    for (const auto& [seller, known] : words_) look_in(known);
  else if (const auto own = words_.find(search.seller); own != words_.end())
    look_in(own->second);
  return found;
}

std::size_t ContactIndex::bytes() const {
  constexpr std::size_t order_bytes = 256, word_bytes = 96;
  std::size_t sum = orders_.size() * order_bytes;
  for (const auto& [seller, words] : words_) sum += words.size() * word_bytes;
  return sum;
}

}  // namespace usher
