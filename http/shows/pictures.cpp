// The picture of a show or of a production: upload, read and remove.
#include <limits>
#include <utility>

#include "actors/market/shows/shared_reads.hpp"
#include "base/hex.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/shows/imports/picture_import.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace picture_routes {
namespace {

constexpr std::size_t cache_bytes_max = std::size_t{32} * 1024 * 1024;

using Cache = SharedReads<PictureFiles>;

Reply set_picture(PlanOwner owner, Context& context, const Request& request, ShowId id,
                  Show::Command command) {
  co_await owner.change(context.call_by({}), id, std::move(command));
  co_return co_await owner.get(context, request);
}

Show::SetPicture command_for(const PlanOwner& owner, const FoundShow& show, PictureFiles files) {
  const auto hash = fingerprint_of(Parts{files.large, files.small});
  const std::string digest = to_hex(std::string{hash.begin(), hash.end()});
  return {show.state->seller, StoredPicture{digest, show.id, !owner.is_show}, std::move(files)};
}

// PUT /api/{shows,productions}/:id/picture  ->  200 | 400 | 401 | 403 | 404 | 413 | 415 | 429 | 503
Reply put_picture(PlanOwner owner, Context& context, const Request& request,
                  const FoundShow& show) {
  if (const auto plausible = check_picture(request.body); !plausible)
    co_return picture_problem(plausible.error());
  const std::string& seller = show.state->seller.text;
  if (const auto wait_s =
          context.allowances[Allowance::pictures].refuse(seller, context.steady_now()))
    co_return too_many_requests(*wait_s);

  // The worker may outlive the request.
  const auto files = std::make_shared<std::expected<PictureFiles, PictureFault>>();
  const auto upload = std::make_shared<const std::string>(request.take_body());
  const auto convert = [files, upload] { *files = import_picture(*upload); };
  co_await context.market.shows.compute(client_key(request.client), convert);
  if (!*files) co_return picture_problem(files->error());
  co_await charge_storage(context, request, show.state->seller, 1,
                          (*files)->large.size() + (*files)->small.size());
  co_await charge_change(context, request, show, owner.is_show, 0);
  co_return co_await set_picture(owner, context, request, show.id,
                                 command_for(owner, show, std::move(**files)));
}

// DELETE /api/{shows,productions}/:id/picture  ->  200 | 401 | 403 | 404 | 503
Reply delete_picture(PlanOwner owner, Context& context, const Request& request,
                     const FoundShow& show) {
  const Show::Command removal = Show::SetPicture{show.state->seller, {}, {}};
  co_return co_await set_picture(owner, context, request, show.id, removal);
}

Cache::Read reader_of(const ShowService& shows, const StoredPicture& picture) {
  return [&shows, picture](const Cache::Value&, Callback<Cache::Value> done) {
    shows.picture_files(picture).start([done = std::move(done)](Answered<PictureFiles> files) {
      if (!files) return done(std::unexpected{files.error()});
      done(std::make_shared<const PictureFiles>(*std::move(files)));
    });
  };
}

// GET /api/{shows,productions}/:id/picture?size&v  ->  200 | 400 | 404 | 503
Reply get_picture(std::shared_ptr<Cache> cache, PlanOwner owner, Context& context,
                  const Request& request) {
  const std::string size{request.query_param("size").value_or("large")};
  if (size != "large" && size != "small")
    co_return error_response(400, code::invalid_parameter, phrase("Size must be large or small"));
  const auto show = co_await owner.visible(context, request);
  const auto& picture = show.state->details.picture;
  if (!picture) co_return not_found();
  const auto files = co_await from_callback<Cache::Value>(
      std::bind_front(&Cache::get, cache, picture->digest, context.steady_now(),
                      reader_of(context.market.shows, *picture)));

  Response response;
  response.shared_body =
      std::shared_ptr<const std::string>(files, size == "small" ? &files->small : &files->large);
  response.header("Content-Type", "image/jpeg");
  response.header("ETag", '"' + picture->digest + '.' + size + '"');
  // For an hour only, so that a takedown reaches the caches too.
  const bool is_lasting =
      owner.is_show && show.state->was_published && request.query_param("v") == picture->digest;
  response.header("Cache-Control", is_lasting ? "public, max-age=3600" : "private, no-cache");
  co_return response;
}

}  // namespace
}  // namespace picture_routes

void add_picture_routes(Routes& routes) {
  using namespace picture_routes;
  const auto cache =
      std::make_shared<Cache>(std::numeric_limits<DurationMs>::max(), cache_bytes_max);
  const auto add = [&](std::string_view path, const PlanOwner& owner) {
    const auto own = allowed_to(Action::manage_show, owner.own);
    routes.on("GET", path, std::bind_front(get_picture, cache, owner))
        .upload(path, {std::bind_front(put_picture, owner), own}, replayed_by(owner.get))
        .on("DELETE", path, {std::bind_front(delete_picture, owner), own}, replayed_by(owner.get));
  };
  add("/api/shows/:id/picture", of_show);
  add("/api/productions/:id/picture", of_production);
}

}  // namespace usher::http
