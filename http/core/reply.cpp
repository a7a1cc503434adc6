#include "http/core/reply.hpp"

#include <utility>

#include "http/core/problem.hpp"

namespace usher::http {

asio::awaitable<Response> serve(Reply reply) { return serve(std::move(reply), problem); }

}  // namespace usher::http
