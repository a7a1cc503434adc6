// The parts of a show's form that are about extras, questions, types of tickets and paying later.
#pragma once

#include <cstdint>
#include <vector>

#include "actors/market/domain/shows/show.hpp"
#include "http/shows/form_reader.hpp"

namespace usher::http {

inline constexpr std::size_t question_id_bytes_max = 40;
inline constexpr std::uint64_t pay_later_days_max = 90;
inline constexpr std::uint64_t entry_minutes_max = 24 * 60;

// Absent fields keep the values that the category has.
void read_sale_window(FormReader& part, const std::string& zone, Show::Category& category);
void read_entry_rule(FormReader& part, Show::Category& category);

// The field `extras`, or else the extras among `before`.
[[nodiscard]] std::vector<Show::Category> read_extras(FormReader& form, const std::string& zone,
                                                      const ValidationLimits& limits,
                                                      const std::vector<Show::Category>& before,
                                                      std::vector<Show::Rename>& renames);
void read_questions(FormReader& form, Show::Details& show);
// Paying later, the resale fee, and the amount above which an address is asked for.
void read_payment_rules(FormReader& form, const ValidationLimits& limits, Show::Details& show);

}  // namespace usher::http
