// Held seats, and wheelchair, companion and unsold places, of a show or of all dates of a
// production.
#include <algorithm>
#include <format>
#include <utility>

#include "http/core/error_codes.hpp"
#include "http/core/field_types.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/seat_view.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace mark_routes {
namespace {

constexpr std::size_t marked_at_once_max = 2'000;

enum class Marking { hold, release, kind };

struct Marks : Show::MarkSeats {
  const FoundShow* show = nullptr;
};

void add_seats(Marks& marks, const std::vector<FormField>& items) {
  for (const FormField& item : items) {
    const auto ticket = TicketId::parse(item.text());
    const auto seat = ticket ? place_of(marks.show->id, *ticket) : std::nullopt;
    if (!seat || *seat >= marks.show->state->plan.places())
      return item.report(
          phrase("{0} is not a seat of this seating plan", quoted_cell(item.text())));
    marks.seats.push_back(*seat);
  }
}

const Form<Marks> seats_form{
    code::invalid_seats,
    {{"ticketIds",
      {},
      as::List{1, marked_at_once_max,
               phrase("ticketIds must be a list of 1 to {0} seats", marked_at_once_max)},
      add_seats}}};

const Form<Marks> kind_form{
    code::invalid_seats,
    {seats_form,
     {"kind",
      [](const FormField& field, Marks& marks) {
        if (!field.plain_text().empty()) marks.kind = read_seat_kind(field.text());
        if (!marks.kind)
          field.report(phrase("Kind must be ordinary, wheelchair, companion or unsold"));
      }}},
    Reports::first};

const Form<Marks>& form_of(Marking marking) {
  return marking == Marking::kind ? kind_form : seats_form;
}

Validated<Show::MarkSeats> read_marking(Marking marking, const Body& body, const FoundShow& show) {
  Marks start{{show.state->seller, {}, {}, {}}, &show};
  if (marking != Marking::kind) start.is_held = marking == Marking::hold;
  return form_of(marking).read(body, std::move(start));
}

// A production has no orders of its own.
RouteTask<Availability> availability_of(const PlanOwner& owner, Context& context, FoundShow show) {
  if (!owner.is_show) co_return availability_of_draft(*show.state);
  const auto counts =
      co_await read_allocation(context, std::move(show), Allocator::ReadAvailability{true});
  co_return counts.state->availability;
}

Reply marks_response(const PlanOwner& owner, Context& context, FoundShow show) {
  const auto counts = co_await availability_of(owner, context, show);
  co_return private_json(200, seat_marks_json(show.id, show.state->seat_marks(), counts));
}

// GET .../:id/seat-marks  ->  200 | 401 | 403 | 404 | 503
Reply get_marks(const PlanOwner& owner, Context& context, const Request&, const FoundShow& show) {
  return marks_response(owner, context, show);
}

// This only spares the seller a surprise. The answer names any seat that is taken after it.
RouteTask<> refuse_taken(const PlanOwner& owner, Context& context, FoundShow show,
                         const std::vector<std::uint64_t>& seats) {
  const auto counts = co_await availability_of(owner, context, show);
  for (std::size_t i = 0; i < seats.size(); ++i)
    if (!is_seat_free(counts.free_seats, seats[i]) &&
        !mark_at(show.state->seat_marks(), seats[i]).is_off_sale())
      co_return std::unexpected{
          field_error(code::ticket_reserved,
                      phrase("The seat {0} is taken", ticket_at(show.id, seats[i]).hex()),
                      std::format("ticketIds[{}]", i))};
  co_return {};
}

// POST .../:id/holds, .../holds/release {ticketIds}, and .../seat-kinds {ticketIds, kind}
//   ->  200 | 400 | 401 | 403 | 404 | 503
Reply mark(PlanOwner owner, Marking marking, Context& context, const Request& request,
           const Body& body, FoundShow& show) {
  const auto command = co_await read_marking(marking, body, show);
  if (marking == Marking::hold || command.kind == SeatKind::unsold)
    co_await refuse_taken(owner, context, show, command.seats);
  co_await charge_change(context, request, show, owner.is_show, request.body.size());
  const auto marked = co_await owner.change(context.call_by(command.by), show.id, command);
  show.state = marked.state;
  co_return co_await marks_response(owner, context, show);
}

}  // namespace
}  // namespace mark_routes

void add_seat_mark_routes(Routes& routes) {
  using mark_routes::Marking;
  for (const PlanOwner* owner : {&of_show, &of_production}) {
    const std::string path = owner->is_show ? "/api/shows/:id" : "/api/productions/:id";
    const Route read{std::bind_front(mark_routes::get_marks, *owner),
                     allowed_to(Action::hold_seats, owner->own)};
    const auto add = [&](const char* last, Marking marking, Action action) {
      routes.on("POST", path + last, takes(mark_routes::form_of(marking)),
                {std::bind_front(mark_routes::mark, *owner, marking), form_body,
                 allowed_to(action, owner->own)},
                replayed_by(read));
    };
    routes.on("GET", path + "/seat-marks", read);
    add("/holds", Marking::hold, Action::hold_seats);
    add("/holds/release", Marking::release, Action::hold_seats);
    add("/seat-kinds", Marking::kind, Action::manage_show);
  }
}

}  // namespace usher::http
