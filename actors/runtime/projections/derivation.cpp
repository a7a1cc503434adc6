#include "actors/runtime/projections/derivation.hpp"

#include <algorithm>

namespace usher::detail {

void change_rows(const std::string& stream, std::span<const ViewRow> before,
                 std::span<const ViewRow> after, Derived& out) {
  if (std::ranges::equal(before, after)) return;
  if (out.rows.empty()) out.rows.reserve(std::max(before.size(), after.size()));
  for (const ViewRow& row : before)
    if (!std::ranges::contains(after, row))
      out.rows.emplace_back(static_cast<std::uint8_t>(row.view), row.key, std::nullopt);
  for (const ViewRow& row : after)
    if (!std::ranges::contains(before, row))
      out.rows.emplace_back(static_cast<std::uint8_t>(row.view), row.key, stream);
}

void change_reminders(const std::string& stream, std::span<const Reminder> before,
                      std::span<const Reminder> after, Derived& out) {
  auto change = [&](const Reminder& reminder, bool set) {
    out.reminders.push_back(
        {ReminderKey{reminder.due, stream, static_cast<std::uint8_t>(reminder.name)}, set});
  };
  for (const auto& reminder : before)
    if (std::find(after.begin(), after.end(), reminder) == after.end()) change(reminder, false);
  for (const auto& reminder : after)
    if (std::find(before.begin(), before.end(), reminder) == before.end()) change(reminder, true);
}

}  // namespace usher::detail
