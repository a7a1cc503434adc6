// The next release, as far as the nodes of this one can tell: it speaks a newer version of the
// links, and tickets, offers and reservations have schemas that this one does not know. Linked in
// the place of two files of the program (CMakeLists.txt), for tests of upgrades.
#include <tuple>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/codec/forms.hpp"

namespace usher {

static constexpr std::uint16_t next_link_version = link_version + 1;
std::uint16_t newest_link_version() { return next_link_version; }

// As this release has it: the same fields, under the number before.
template <class T>
struct Former {
  T now;
};
template <class T>
auto fields(Former<T>& x) {
  return std::tie(x.now);
}
template <class T>
auto fields(const Former<T>& x) {
  return std::tie(x.now);
}
template <class T>
T lifted(Former<T> former) {
  return std::move(former.now);
}
template <class T>
Former<T> lowered(const T& now) {
  return {now};
}

template <class T>
struct NewSchema : EarlierForms<Former<T>> {
  static constexpr std::uint16_t since = next_link_version;
};
template <>
struct Earlier<Ticket::Created> : NewSchema<Ticket::Created> {};
template <>
struct Earlier<Ticket::Reserve> : NewSchema<Ticket::Reserve> {};
template <>
struct Earlier<Ticket::State> : NewSchema<Ticket::State> {};

}  // namespace usher

#include "actors/market/tickets/ticket_codec.cpp"
