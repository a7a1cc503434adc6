// All that is known of a run, as a file that the checks can read again: 72 bytes a call. The first
// line is JSON and says what the run was; behind it stands the memory of the records, so that it is
// read as fast as the disk gives it. For machines of one kind; other checkers want a trace
// (trace.hpp).
#pragma once

#include <expected>
#include <istream>
#include <ostream>
#include <string>

#include "bench/lab/record.hpp"

namespace usher::lab {

// What the first line begins with. Another form of Record is another version.
inline constexpr int evidence_version = 2;
inline constexpr std::string_view evidence_opening = "{\"evidence\":2,";

// `about`: one line of JSON, {"evidence":2,...}.
void write_evidence(const Evidence& evidence, const std::string& about, std::ostream& out);
// Behind the first line. The error says what is wrong with the file.
[[nodiscard]] std::expected<Evidence, std::string> read_evidence(std::istream& in);

}  // namespace usher::lab
