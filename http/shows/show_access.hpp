// What the routes of shows share.
#pragma once

#include <algorithm>
#include <expected>
#include <memory>
#include <string>

#include "actors/market/domain/ids.hpp"
#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "actors/market/shows/plan_transfer.hpp"
#include "actors/market/shows/show_service.hpp"
#include "http/core/context.hpp"
#include "http/front/message.hpp"
#include "http/shows/imports/picture_import.hpp"
#include "http/shows/show_view.hpp"

namespace usher::http {

struct FoundShow {
  ShowId id;
  std::shared_ptr<const Show::State> state;

  [[nodiscard]] ShowView view(const Context& context, const Availability* availability) const {
    return {id, *state, availability, context.options.currency(), context.market.now()};
  }
};

// The show in the path. A draft, or a show that was taken down, is 404 to everybody but its
// seller's members.
RouteTask<FoundShow> visible_show(Context& context, const Request& request);
// Likewise, and 401 or 403 unless the caller may do this to it.
RouteTask<FoundShow> own_show(Context& context, const Request& request, Action action);
// Whether the request comes from the seller, a member or an API key. Otherwise 503.
RouteTask<bool> sees_drafts_of(Context& context, const Request& request, UserId seller);
// Refuses unless the caller may do this. A stranger gets 404 for what is not public.
RouteTask<> refuse_unless_allowed(Context& context, Principal caller, Action action, UserId seller,
                                  bool is_public);
// 400, 403 or 503 unless the seller is approved and can be paid.
RouteTask<> refuse_to_publish(Context& context, FoundShow show);

// The same for a new organizer of what is published.
RouteTask<> refuse_organizer(Context& context, FoundShow show, std::string organizer);
// 400 or 503 if the details have a tax rate, and the seller has nothing to put on an invoice.
RouteTask<> refuse_tax_without_invoices(Context& context, UserId seller,
                                        const Show::Details& details);
// A missing organizer becomes the name of the seller's organisation, if that can be read.
RouteTask<> name_organizer(Context& context, UserId seller, Show::Details& details);

// 429 if the seller waits for approval, and has used up the day's Allowance::unapproved_bytes. Each
// of `shows` stores so many bytes.
RouteTask<> charge_storage(Context& context, const Request& request, UserId seller,
                           std::size_t shows, std::size_t bytes);
// The same for a change of a show, or of a production and all its dates.
RouteTask<> charge_change(Context& context, const Request& request, FoundShow show, bool is_show,
                          std::size_t bytes);
// An estimate, because the state has only the number of pieces.
[[nodiscard]] inline std::size_t plan_bytes_of(const Show::State& show) {
  constexpr std::size_t bytes_per_seat = 64;
  return show.plan.pieces.size() > 1 ? show.plan.pieces.size() * Show::plan_piece_bytes_max
                                     : std::min<std::size_t>(show.plan.seats() * bytes_per_seat,
                                                             Show::plan_piece_bytes_max);
}

// What has a seating plan and a picture: a show, or the model of a production, which then has the
// production's id.
struct PlanOwner {
  RouteTask<FoundShow> (*visible)(Context&, const Request&);
  RouteTask<FoundShow> (*own)(Context&, const Request&, Action);
  Reply (*get)(Context&, const Request&);
  ShowChange change;
  Task<std::string> (*plan_bytes)(Invocation, ShowId, Show::StoredPlan);
  bool is_show = true;
};
extern const PlanOwner of_show;
extern const PlanOwner of_production;

// The version that If-Match requires, which is the show's; nullopt without one. Otherwise 400 or
// 412.
[[nodiscard]] std::expected<std::optional<Version>, Response> required_version(
    const Request& request, const Show::State& show);

// `read` is ReadAvailability or ReadSales. A draft starts no allocator.
Task<Seen<Allocator>> read_allocation(Context& context, FoundShow show, Allocator::Command read);

// The show with its counts. After a write they are left out if they cannot be read.
Reply show_response(Context& context, const Request& request, FoundShow show, int status,
                    const Voucher::State* code = nullptr);
// GET /api/shows/:id, which also answers repeated writes.
Reply get_show(Context& context, const Request& request);
// The same for a show that has just been read.
Reply show_as_read(Context& context, const Request& request, ShowId id, const ShowOnSale& found);
// Empty if the request names no usable host.
[[nodiscard]] std::string show_page_url(const Context& context, const Request& request,
                                        const ShowId& id);

// Enough of the public list to draw the home page's first posters. Empty if it cannot be read.
RouteTask<std::string> first_posters_json(Context& context, const Request& request);
// The listed shows and their productions.
RouteTask<std::string> sitemap_of(Context& context, const Request& request);

[[nodiscard]] Response plan_has_changed();  // 412

// Where a request carries its place in a show's waiting room.
// From the header, or else from the cookie. Empty if there is none.
[[nodiscard]] std::string queue_token(const Request& request, const ShowId& show);

// The answer to a picture that cannot be used.
[[nodiscard]] Response picture_problem(PictureFault fault);

void add_show_list_routes(Routes& routes);
void add_show_seat_routes(Routes& routes);
void add_seat_import_routes(Routes& routes);
void add_show_sales_routes(Routes& routes);
void add_overview_routes(Routes& routes);
void add_seat_mark_routes(Routes& routes);
void add_production_routes(Routes& routes);
void add_picture_routes(Routes& routes);
void add_show_resale_routes(Routes& routes);

}  // namespace usher::http
