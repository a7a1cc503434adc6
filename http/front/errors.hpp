// Every error has the shape that clients rely on: {"errors":[{"message","field"?,"code"?}]}.
#pragma once

#include <string>
#include <string_view>

#include "http/front/error_codes.hpp"
#include "http/front/message.hpp"

namespace usher::http {

[[nodiscard]] Response error_response(int status, Complaints complaints);
[[nodiscard]] Response error_response(int status, ErrorCode code, std::string_view message);
// With the status' own code.
[[nodiscard]] Response error_response(int status, std::string_view message);

// These keep the phrase beside its English text, so that the error can be translated.
[[nodiscard]] Complaint complaint_of(ErrorCode code, Phrase message, std::string field = {});
[[nodiscard]] Response error_response(int status, ErrorCode code, Phrase message);
[[nodiscard]] Response error_response(int status, Phrase message);
[[nodiscard]] Response field_error(ErrorCode code, Phrase message, std::string field);  // 400

// Validation: 400 with one entry for each broken rule.
[[nodiscard]] Response problem(Complaints complaints);

[[nodiscard]] Response not_authorized();  // 401: not signed in, or not the owner
[[nodiscard]] Response not_found();       // 404
[[nodiscard]] Response too_many_requests(int retry_after_s);
[[nodiscard]] Response internal_error();  // 500: a bug, or an exception of a library
[[nodiscard]] Response given_up();        // 503: the server stops, and the answer has not come

// What an error says becomes its body; other responses stay as they are. Whoever answers the
// client does it: only there is it known whether this client may see codes.
void render_errors(Response& response, bool with_codes);

}  // namespace usher::http
