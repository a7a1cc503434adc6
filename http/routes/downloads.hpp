// What the routes that answer with a file share.
#pragma once

#include <string>

#include "actors/market/domain/shows/show.hpp"
#include "http/requests/validation.hpp"
#include "http/routes/context.hpp"

namespace usher::http {

// The words of a title, or of a show's title and start, joined by dashes: "Hamlet-2047-06-14-1930".
[[nodiscard]] std::string file_name_of(std::string_view title);
[[nodiscard]] std::string file_name_of(const Show::Details& show);
// A Content-Disposition (RFC 6266). The name has no quotes, backslashes or control characters.
[[nodiscard]] std::string attachment_named(const std::string& name);

// ?separator=comma or semicolon.
[[nodiscard]] Validated<char> read_separator(const Request& request);
// The names have no extension, and nothing that a header would have to escape.
[[nodiscard]] Response csv_download(std::string text, const std::string& name);
// 429 past the caller's limit on downloads.
RouteTask<> refuse_download(Context& context, const Principal& caller);
Reply pdf_download(Context& context, const Principal& caller, Printout content, std::string name);

}  // namespace usher::http
