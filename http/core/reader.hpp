// The language of whoever sent a request.
#pragma once

#include "actors/market/language/language.hpp"
#include "http/front/message.hpp"

namespace usher::http {

[[nodiscard]] Language language_of(const Request& request);
// Only Usher-Language counts here, because browsers send Accept-Language for programs that compare
// the English messages.
void translate_errors(const Request& request, Response& response);
[[nodiscard]] std::string error_text(const Request& request, const Complaint& complaint);

}  // namespace usher::http
