#include "http/core/paging.hpp"

#include "http/core/partial_lists.hpp"

namespace usher::http {
namespace {

Paged::Result read_paging(const Paged& list, const Request& request, std::string_view path,
                          ListScope scope, PageLimits limits) {
  if (list.has_large_rows) limits.unpaged_rows_max = limits.rows_max;
  auto wanted = read_page(request, limits, scope);
  if (!wanted) return std::unexpected{std::move(wanted.error())};
  wanted->may_be_partial = list.may_be_partial && prefers_partial(request);
  return Paging{std::string{path}, std::move(scope), limits, *std::move(wanted)};
}

}  // namespace

Paged::Result Paged::operator()(const Context& context, const Request& request) const {
  const std::string list{cursor_scope.empty() ? request.pattern : cursor_scope};
  return read_paging(*this, request, request.pattern, {list, context.history()},
                     context.options.pages);
}

Paged::Result Paged::at(std::string_view path, const Context& context, const Request& request,
                        std::string_view owner) const {
  return read_paging(*this, request, path, scope_of(context.history(), request, path, owner),
                     context.options.pages);
}

Paged::Result FilteredPaged::operator()(const Context& context, const Request& request,
                                        const UserId& owner) const {
  ListScope scope = scope_of(context.history(), request, request.pattern, owner.text);
  Query filters;
  for (const std::string_view name : filter_names) {
    filters.emplace_back(name, request.query_param(name).value_or(""));
    scope.list += '\0' + filters.back().second;
  }
  auto paging = read_paging({.has_large_rows = true}, request, request.pattern, std::move(scope),
                            context.options.pages);
  if (paging) paging->filters = std::move(filters);
  return paging;
}

}  // namespace usher::http
