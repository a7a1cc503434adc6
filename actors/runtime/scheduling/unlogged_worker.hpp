// Deprecated: use caf::policy::work_sharing. This header remains for programs that include it.
#pragma once

#include <caf/logger.hpp>
#include <caf/policy/work_sharing.hpp>
#include <caf/scheduler/coordinator.hpp>
#include <caf/scheduler/worker.hpp>

namespace usher {

using UnloggedSharing = caf::policy::work_sharing;

}  // namespace usher
