// CAF's worker tells its logger which actor is running, even if CAF was built without logging, as
// Debian's is. That takes a dynamic_cast and four calls of the logger for each turn of an actor.
// This worker leaves them out. (CAF 0.17.6: scheduler::worker::run, CAF_PUSH_AID.)
#pragma once

#include <caf/logger.hpp>
#include <caf/policy/work_sharing.hpp>
#include <caf/scheduler/coordinator.hpp>
#include <caf/scheduler/worker.hpp>

namespace usher {

// A type of its own, so that other schedulers in the program keep CAF's worker.
class UnloggedSharing : public caf::policy::work_sharing {};

}  // namespace usher

#if CAF_LOG_LEVEL == CAF_LOG_LEVEL_QUIET
template <>
inline void caf::scheduler::worker<usher::UnloggedSharing>::run() {
  for (;;) {
    resumable* const job = policy_.dequeue(this);
    logger::set_current_actor_system(nullptr);  // each spawn sets it again
    const auto result = job->resume(this, max_throughput_);
    if (result == resumable::shutdown_execution_unit) return;
    if (result == resumable::resume_later)
      policy_.resume_job_later(this, job);  // the queue keeps its reference
    else
      intrusive_ptr_release(job);
  }
}
#endif
