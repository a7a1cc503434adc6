#include "actors/market/mail/mail_printer.hpp"

#include "actors/market/core/numbers.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/runtime/codec/members.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {

// Each node adds the brand itself, because its logo is large.
auto fields(As<PrintedTicket> auto& x) { return std::tie(x.title, x.code, x.facts, x.note); }
auto unlisted(As<PrintedTicket> auto& x) { return std::tie(x.brand, x.day, x.seat, x.is_test); }

MailPrinter::MailPrinter(Market& market, RemoteQueries& queries, std::size_t workers)
    : market_(market), queries_(queries), pool_(workers, queue_max, /*is_for_mail=*/true) {
  queries.define(QueryNumber::ticket_pdf, [this](std::string_view bytes) {
    std::optional<RemoteQueries::Task> task;
    if (auto tickets = read_all<std::vector<PrintedTicket>>(bytes))
      task.emplace().start = [this,
                              pages = *std::move(tickets)](Callback<std::string> done) mutable {
        print_here(std::move(pages)).start(std::move(done));
      };
    return task;
  });
}

Task<std::string> MailPrinter::print(std::vector<PrintedTicket> tickets, bool is_busy) {
  if (const auto peers = queries_.connected_peers(); is_busy && !peers.empty()) {
    const NodeNumber node = peers[turn_++ % peers.size()];
    ByteWriter arguments;
    put(arguments, tickets);
    const QueryRequest request{QueryNumber::ticket_pdf, ShardSet(1), arguments.take()};
    auto pdf = co_await attempt(from_callback<std::string>(
        [&](Callback<std::string> done) { queries_.ask_node(node, request, std::move(done)); }));
    if (pdf) co_return pdf;
  }
  co_return co_await print_here(std::move(tickets));
}

Task<std::string> MailPrinter::print_here(std::vector<PrintedTicket> tickets) {
  const Invocation call{market_, {}, 0};
  const auto brand = co_await attempt(market_.identity.brand(call));
  for (PrintedTicket& ticket : tickets) ticket.brand = brand.value_or(nullptr);
  const UserId nobody;
  Printout content{std::move(tickets)};
  auto pdf = co_await pool_.print(nobody, std::move(content));
  ++printed_;
  co_return pdf;
}

}  // namespace usher
