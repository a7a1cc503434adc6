// Renders the PDFs of mail. The leader of a show in demand has much else to do, so a busy sender
// hands this work to the other nodes in turn. Rendering changes nothing, so it does the work itself
// if a node does not answer.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <vector>

#include "actors/market/mail/printer_pool.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

class MailPrinter {
 public:
  // A sender has at most `mail.workers` PDFs under way.
  static constexpr std::size_t queue_max = 64;

  // Defines its query, so construct it before the node starts. Destroy it after the node has
  // stopped.
  MailPrinter(Market& market, RemoteQueries& queries, std::size_t workers);

  Task<std::string> print(std::vector<PrintedTicket> tickets, bool is_busy);
  void stop() { pool_.stop(); }
  // The number that this node has rendered.
  [[nodiscard]] std::uint64_t printed() const { return printed_; }

 private:
  Task<std::string> print_here(std::vector<PrintedTicket> tickets);

  Market& market_;
  RemoteQueries& queries_;
  std::atomic<std::uint64_t> turn_{0}, printed_{0};
  PrinterPool pool_;
};

}  // namespace usher
