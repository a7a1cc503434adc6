// The stored form of tickets.
//
// A show's events, and states that need more than the base fields, add `extended_schema` to their
// schema number and carry further fields. All other tickets keep the bytes that earlier releases
// read.
#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/tickets/ticket.hpp"

namespace usher {

static constexpr std::uint8_t extended_schema = 64;

// For these three, fields() has the base fields and unlisted() those of the extended schema.
static auto fields(As<Ticket::Listing> auto& x) { return std::tie(x.owner, x.title, x.price); }
static auto unlisted(As<Ticket::Listing> auto& x) { return std::tie(x.show); }
static auto fields(As<Ticket::Hold> auto& x) { return std::tie(x.order, x.deadline, x.sold); }
static auto unlisted(As<Ticket::Hold> auto& x) {
  return std::tie(x.holder, x.code, x.reissues, x.transferred, x.voided);
}
static auto fields(As<Ticket::State> auto& x) { return std::tie(x.listing, x.created_at, x.hold); }
static auto unlisted(As<Ticket::State> auto& x) {
  return std::tie(x.seat, x.admission, x.resale, x.resales, x.resale_cap, x.face_value, x.withdrawn,
                  x.taken_down, x.called_off, x.buyer);
}

// A member that is written with its base fields and its extended ones.
template <class T>
struct WithExtension {
  T& value;
};
template <class T>
static auto with_extension(T& value) {
  return std::tuple{WithExtension<T>{value}};
}
template <class T>
static void put(ByteWriter& out, const WithExtension<T>& member) {
  visit_members(member.value, PutEach{out});
}
template <class T>
static void get(ByteReader& in, WithExtension<T>& member) {
  visit_members(member.value, GetEach{in});
}

static auto fields(As<Ticket::Resale> auto& x) {
  return std::tuple_cat(std::tie(x.paid, x.by_payout, x.relists, x.until), with_extension(x.sale));
}
static auto fields(As<Ticket::HoldSeat> auto& x) {
  return std::tuple_cat(with_extension(x.listing), std::tie(x.seat, x.order, x.buyer, x.deadline));
}
// A ticket has only one reminder, so its name is not sent.
static auto fields(As<Ticket::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Ticket::Remind> auto& x) { return std::tie(x.name); }

template <class E>
concept TicketEventKind = std::is_constructible_v<Ticket::Event, std::in_place_type_t<E>, E>;

template <TicketEventKind E>
static std::uint8_t put_schema(ByteWriter& out, const E& event) {
  const auto& show = event.listing.show;
  if (show) put(out, *show);
  return put_declared_schema(out, event) | (show ? extended_schema : std::uint8_t{0});
}
template <TicketEventKind E>
static bool get_schema(int schema, ByteReader& in, E& event) {
  std::optional<ShowId> show;
  if (schema >= extended_schema) get(in, show.emplace());
  const bool is_known = get_declared_schema(show ? schema - extended_schema : schema, in, event);
  event.listing.show = show;
  return is_known;
}

static bool is_extended(const Ticket::State& state) {
  const Ticket::State plain{};
  const Ticket::Hold plain_hold{};
  return state.listing.show || unlisted(state) != unlisted(plain) ||
         (state.hold && unlisted(*state.hold) != unlisted(plain_hold));
}

static void visit_extended(As<Ticket::State> auto& state, auto visit) {
  visit(state, state.listing.show);
  std::apply(visit, unlisted(state));
  if (state.hold) std::apply(visit, unlisted(*state.hold));
}
static std::uint8_t put_schema(ByteWriter& out, const Ticket::State& state) {
  if (!is_extended(state)) return put_declared_schema(out, state);
  visit_extended(state, PutEach{out});
  return extended_schema + 1;
}
static bool get_schema(int schema, ByteReader& in, Ticket::State& state) {
  if (schema != extended_schema + 1) return get_declared_schema(schema, in, state);
  visit_extended(state, GetEach{in});
  if (!is_extended(state)) in.fail();
  return true;
}

USHER_CODEC(Ticket)

}  // namespace usher
