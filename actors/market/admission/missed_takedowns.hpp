// Below cluster version 13, the hold on a listing that is taken down ends as if its buyer had
// cancelled it, so nobody is mailed. The ticket's history tells which hold that was.
#pragma once

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class Journal;
class ShardScan;

// The reader of AdmissionService::missed_takedowns. It blocks on the disk.
[[nodiscard]] Answered<Page<OrderRow>> read_missed_takedowns(const Journal& journal,
                                                             const PageRequest& page,
                                                             const ShardScan& scan);

// Mails each of those buyers once. It can be interrupted and repeated.
Task<> tell_of_missed_takedowns(Invocation call);

}  // namespace usher
