#include "consensus/message.hpp"

#include "consensus/bytes.hpp"

namespace usher::consensus {
namespace {

// In a message's bytes, as parse_message reads them.
constexpr std::size_t commit_at = 2 + 5 * sizeof(std::uint64_t);
constexpr std::size_t context_at = commit_at + 2 * sizeof(Index);

bool is_known(MessageType type) {
  switch (type) {
    case MessageType::append:
    case MessageType::append_answer:
    case MessageType::vote:
    case MessageType::vote_answer:
    case MessageType::snapshot:
    case MessageType::heartbeat:
    case MessageType::heartbeat_answer:
    case MessageType::timeout_now:
    case MessageType::pre_vote:
    case MessageType::pre_vote_answer:
      return true;
  }
  return false;  // the library takes more types, from its own process
}

// The bytes of an append, with other entries.
std::string with_entries(const Message& append, const Span& entries) {
  const auto context_bytes = static_cast<std::uint8_t>(append.bytes[context_at]);
  std::string bytes;
  bytes.reserve(append.bytes.size());
  bytes = append.bytes.substr(0, context_at + 1 + context_bytes);
  put_span(bytes, entries);
  return bytes;
}

}  // namespace

bool parse_message(std::string_view bytes, Message& out) {
  ByteReader in{bytes};
  out.bytes = bytes;
  out.entries.clear();
  out.base = {};
  out.type = in.get<MessageType>();
  const auto reject = in.get<std::uint8_t>();
  out.refuses = reject != 0;
  out.from = in.get<ReplicaId>();
  out.to = in.get<ReplicaId>();
  out.term = in.get<Term>();
  in.get<Term>();  // of the entry at `index`
  out.index = in.get<Index>();
  out.commit = in.get<Index>();
  in.get<Index>();                  // a hint, with a rejected append
  in.take(in.get<std::uint8_t>());  // a context, which only its sender reads
  if (!in.ok() || !is_known(out.type) || reject > 1 || out.from == 0 || out.to == 0 ||
      out.term == 0)
    return false;
  if (out.type == MessageType::append) {
    in.get_span(out.entries, message_entries_max);
    if (!out.entries.empty() &&
        (out.entries.first != out.index + 1 || out.entries.runs.back().term > out.term))
      return false;
  } else if (out.type == MessageType::snapshot) {
    in.get_base(out.base);
    if (out.base.index == 0 || out.base.term == 0 || out.base.term > out.term ||
        out.base.members.voters.empty())
      return false;
  }
  return in.ok() && in.at_end();
}

std::string with_first_entries(const Message& append, std::size_t count) {
  Span first;
  append.entries.for_each([&](Index index, Term term, EntryKind kind, ReplicaId replica) {
    if (index < append.entries.first + count) first.append(index, term, kind, replica);
  });
  return with_entries(append, first);
}

std::optional<std::string> joined(const Message& first, const Message& next) {
  const auto end_of = [](const Message& append) {
    return append.entries.empty() ? append.index : append.entries.last();
  };
  if (first.type != MessageType::append || next.type != first.type || next.term != first.term ||
      next.to != first.to || next.index != end_of(first) ||
      end_of(next) - first.index > message_entries_max)
    return std::nullopt;
  Span all = first.entries;
  next.entries.for_each([&](auto... entry) { all.append(entry...); });
  std::string bytes = with_entries(first, all);
  bytes.replace(commit_at, sizeof(Index), next.bytes, commit_at, sizeof(Index));
  return bytes;
}

}  // namespace usher::consensus
