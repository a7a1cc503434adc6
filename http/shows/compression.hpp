// Compresses a large answer that is made once and sent to many.
#pragma once

#include <string>
#include <string_view>

namespace usher::http {

// For `Content-Encoding: gzip`. Empty if it fails. It is slow, so call it on a worker.
[[nodiscard]] std::string gzipped(std::string_view text);

}  // namespace usher::http
