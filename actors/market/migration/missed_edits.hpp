// Before release 0.4.0, a change of a show started no follow-up, so its tickets and their holders
// missed it. The show's history tells which changes those are.
#pragma once

#include "actors/market/core/answers.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Journal;
class ShardScan;

// The reader of ShowService::missed_edits. It blocks on the disk.
[[nodiscard]] Answered<Page<MissedEdits>> read_missed_edits(const Journal& journal, TimeMs now,
                                                            const PageRequest& page,
                                                            const ShardScan& scan);

// Starts the missing follow-ups. It can be interrupted and repeated.
Task<> catch_up_shows(Invocation call);

}  // namespace usher
