// The registered queries behind AdmissionService.
#pragma once

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class AdmissionLists {
 public:
  // Defines the queries. Both arguments must outlive this object.
  AdmissionLists(RemoteQueries& queries, const ListReaders& readers);

  Task<Page<TicketRow>> tickets(TicketSelection selection, PageRequest page) const;
  enum class Takedown { ticket, show };
  // A show is given as a ticket id with its bytes, as hidden_listings.hpp keeps it.
  Task<Page<TicketId>> takedowns(Takedown kind, PageRequest page) const;
  Task<Page<OrderRow>> missed_takedowns(PageRequest page) const;

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
};

}  // namespace usher
