// What the routes that answer with a file share.
#pragma once

#include <string>

#include "http/requests/validation.hpp"
#include "http/routes/context.hpp"

namespace usher::http {

// ?separator=comma or semicolon.
[[nodiscard]] Validated<char> read_separator(const Request& request);
// The names have no extension, and nothing that a header would have to escape.
[[nodiscard]] Response csv_download(std::string text, const std::string& name);
// 429 past the caller's limit on downloads.
RouteTask<> refuse_download(Context& context, const Principal& caller);
Reply pdf_download(Context& context, const Principal& caller, Printout content, std::string name);

}  // namespace usher::http
