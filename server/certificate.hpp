// When the certificate ends that clients are shown.
#pragma once

#include <cstdint>
#include <string>

namespace usher::cli {

// Of a PEM file, the first one in it: seconds since 1970; 0: there is none.
[[nodiscard]] std::int64_t end_of_certificate(const std::string& file);

}  // namespace usher::cli
