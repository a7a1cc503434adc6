// Carries the metadata log's traffic: proposals to the leader of shard 0, and node reports.
#include "actors/cluster/transport/switchboard_parts.hpp"
#include "base/bytes.hpp"

namespace usher::links {

std::optional<Answered<NodeNumber>> Switchboard::propose(Proposal& proposal) {
  auto next = proposal.next(founding_.own(), nodes_seen(), state_->facts(), now_ms());
  const NodeNumber leader = state_->metadata_leader;
  if (!next.send || leader == 0) return std::move(next.outcome);
  const std::string bytes = encode(StandingTold{*std::move(next.send)});
  if (leader == options_.self)
    hear_proposal(leader, bytes);
  else if (is_heard(leader))
    say(*peer(leader).session, WireKind::proposal, bytes);
  return std::nullopt;
}

void Switchboard::hear_proposal(NodeNumber from, std::string_view bytes) {
  auto proposed = decode_standing(bytes);
  const std::lock_guard lock{state_->mutex};
  if (proposed) state_->proposals[from] = std::move(proposed->standing);
}

void Switchboard::adopt(const Standing& committed) {
  const Standing now = with_committed(founding_.own(), committed);
  if (now == founding_.own() || !keep(now)) return;
  advance();
  pursue_changes();
}

std::optional<NodeReport> Switchboard::own_report() const {
  const std::lock_guard lock{state_->mutex};
  return state_->reports[options_.self];
}

void Switchboard::send_report(Connection& connection) {
  const auto report = own_report();
  if (!report || state_->of(connection.node).line.is_congested()) return;
  if (founding_.own().version < link_version_min) return;  // see can_write_first_revision()
  ByteWriter out;
  write_report(out, *report);
  say(connection, WireKind::report, out.view());
}

void Switchboard::hear_report(NodeNumber from, std::string_view bytes) {
  ByteReader in{bytes};
  NodeReport report = read_report(in);
  const std::lock_guard lock{state_->mutex};
  if (in.ok() && is_heard(from)) state_->reports[from] = std::move(report);
}

}  // namespace usher::links
