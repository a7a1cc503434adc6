// What the routes that answer with a file share.
#pragma once

#include <string>

#include "actors/market/domain/occasion.hpp"
#include "http/core/context.hpp"
#include "http/core/validation.hpp"

namespace usher::http {

// ?separator=comma or semicolon.
[[nodiscard]] Validated<char> read_separator(const Request& request);
// The words of a title, or of a show's title and start, joined by dashes: "Hamlet-2047-06-14-1930".
[[nodiscard]] std::string file_title_of(std::string_view title);
[[nodiscard]] std::string file_title_of(const Occasion& show);
// A Content-Disposition (RFC 6266). `name` is for programs, and has nothing that a header would
// have to escape. Browsers save the file under `title`, unless that is empty.
[[nodiscard]] std::string attachment(const std::string& name, const std::string& title,
                                     const std::string& extension);
[[nodiscard]] Response csv_download(std::string text, const std::string& name,
                                    const std::string& title = {});
// 429 past the caller's limit on downloads.
RouteTask<> refuse_download(Context& context, const Principal& caller);
Reply pdf_download(Context& context, const Principal& caller, Printout content, std::string name,
                   std::string title = {});

}  // namespace usher::http
