#include "http/routes/route.hpp"

#include "http/routes/context.hpp"
#include "http/routes/partial_lists.hpp"

namespace usher::http {
namespace {

Reply reply_with(Response response) { co_return response; }

}  // namespace

Reply Route::operator()(Context& context, const Request& request) const {
  if (guard_.refusal)
    if (auto refusal = guard_.refusal(context, request)) return reply_with(*std::move(refusal));
  if (may_be_partial_ && context.services.partial_reads)
    return marked_if_partial(context, request, run_(context, request));
  return run_(context, request);
}

}  // namespace usher::http
