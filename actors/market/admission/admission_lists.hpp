// The registered queries behind AdmissionService.
#pragma once

#include "actors/market/admission/admission_service.hpp"

namespace usher {

class AdmissionLists {
 public:
  // Defines the queries. Both arguments must outlive this object.
  AdmissionLists(RemoteQueries& queries, const ListReaders& readers);

  void tickets(TicketSelection selection, PageRequest page, Callback<Page<TicketRow>> done) const;
  enum class Takedown { ticket, show };
  // A show is given as a ticket id with its bytes, as hidden_listings.hpp keeps it.
  void takedowns(Takedown kind, PageRequest page, Callback<Page<TicketId>> done) const;
  void missed_takedowns(PageRequest page, Callback<Page<OrderRow>> done) const;

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
};

}  // namespace usher
