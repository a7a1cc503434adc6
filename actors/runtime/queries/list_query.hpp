// A paged list as a remote query. The list is a struct Q that holds its arguments and has:
//   static constexpr QueryId id
//   using Item                                   a row; Q and Item have a form (forms.hpp)
//   ListPlan plan(const Context&) const
//   Answered<Page<Item>> read(const Context&, const ShardScan&) const
//   std::string share_key() const                optional, for public lists: concurrent remote
//                                                reads with equal keys share an execution
// Keys are unique across shards, and a cursor is a key in hex. The context is the application's
// own, and must outlive the node's readers.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/queries/query_codec.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "base/hex.hpp"

namespace usher {

auto fields(As<PageRequest> auto& x) { return std::tie(x.limit, x.after, x.client); }
auto unlisted(As<PageRequest> auto& x) { return std::tie(x.may_be_partial); }
auto fields(As<Piece> auto& x) { return std::tie(x.after, x.limit, x.client); }

inline constexpr std::size_t list_limit_max = 1 << 24;  // that a peer may request

struct ListPlan {
  caf::actor queue;    // of the readers that run it
  std::string client;  // for fair queueing
  std::size_t limit = list_limit_max;
  KeyOrder order = keys_ascending;
  std::optional<ShardNumber> shard = {};  // the only one to read; nullopt: all
  // These two apply to local reads. A remote read is always fenced, and has its own deadline.
  bool may_be_stale = false;
  std::optional<TimeMs> start_by = {};
  // Shards that are down are left out instead of failing the list. Gauges::partial_reads counts it.
  bool may_be_partial = false;
  ShardSet shards = {};  // the only ones to read, without those that are down; empty: as above

  [[nodiscard]] ListPlan partial_if(bool is_allowed) const {
    ListPlan plan = *this;
    plan.may_be_partial = is_allowed;
    return plan;
  }
};

namespace detail {

template <class Item>
Answered<std::string> encode_list_page(const Answered<Page<Item>>& page,
                                       std::vector<ShardScan::Entry> entries) {
  if (!page) return std::unexpected(page.error());
  EncodedPage encoded;
  std::size_t row = 0;
  for (auto& entry : entries) {
    ByteWriter out;
    for (std::size_t i = 0; i < entry.rows; ++i) put(out, page->rows.at(row++));
    encoded.entries.push_back({std::move(entry.key), out.take()});
  }
  if (row != page->rows.size()) return failed_with(Failure::unavailable);  // rows without a key
  if (page->next) encoded.stopped_at = from_hex(*page->next).value();
  return encode(encoded);
}

// One call of run_list(), with its types erased. Exactly one of the last three members answers it.
struct ListCall {
  virtual ~ListCall() = default;
  [[nodiscard]] virtual QueryRequest request(ShardSet shards) const = 0;
  [[nodiscard]] virtual std::optional<std::string> share_key() const = 0;
  virtual Answered<std::monostate> read_local() = 0;  // keeps the page for answer_local()
  virtual void answer_local() = 0;
  virtual void answer_merged(const EncodedPage& merged) = 0;
  virtual void refuse(const Refusal& refusal) = 0;
};

template <class Q, class Context>
class TypedListCall final : public ListCall {
 public:
  using Result = Page<typename Q::Item>;
  TypedListCall(const Context& context, Q&& query, Callback<Result>&& done)
      : context_(context), query_(std::move(query)), done_(std::move(done)) {}

  QueryRequest request(ShardSet shards) const override {
    return {Q::id, std::move(shards), query_bytes(query_)};
  }
  std::optional<std::string> share_key() const override {
    if constexpr (requires(const Q& query) { query.share_key(); }) return query_.share_key();
    return std::nullopt;
  }
  Answered<std::monostate> read_local() override {
    Answered<Result> page = query_.read(context_, ShardScan{});
    if (!page) return std::unexpected(std::move(page.error()));
    local_ = *std::move(page);
    return {};
  }
  void answer_local() override { done_(std::move(local_)); }
  void answer_merged(const EncodedPage& merged) override {
    Result page;
    for (const auto& entry : merged.entries)
      for (ByteReader in{entry.rows}; !in.done();) {
        get(in, page.rows.emplace_back());
        if (!in.ok()) return refuse({Failure::unavailable, 0, {}});
      }
    if (merged.stopped_at) page.next = to_hex(*merged.stopped_at);
    done_(std::move(page));
  }
  void refuse(const Refusal& refusal) override { done_(std::unexpected(refusal)); }

 private:
  const Context& context_;
  const Q query_;
  const Callback<Result> done_;
  Result local_;
};

void start_list(RemoteQueries& queries, const ListPlan& plan, std::unique_ptr<ListCall> owned);

}  // namespace detail

template <class Q, class Context>
void define_list(RemoteQueries& queries, const Context& context) {
  queries.define(Q::id, [&context](std::string_view bytes) -> std::optional<RemoteQueries::Task> {
    ByteReader in{bytes};
    Q query{};
    get(in, query);
    if (!in.done()) return std::nullopt;
    const ListPlan plan = query.plan(context);
    if (plan.limit == 0 || plan.limit > list_limit_max) return std::nullopt;
    auto read = [&context, query = std::move(query)](const ShardSet& shards) {
      std::vector<ShardScan::Entry> entries;
      const auto page = query.read(context, ShardScan{shards, entries});
      return detail::encode_list_page(page, std::move(entries));
    };
    return RemoteQueries::Task{plan.queue, plan.client, std::move(read)};
  });
}

// Serializes nothing if this node holds the shards. `only` is for ListPlan::shards.
template <class Q, class Context>
void run_list(RemoteQueries& queries, const Context& context, Q query,
              Callback<Page<typename Q::Item>> done, ShardSet only = {}) {
  ListPlan plan = query.plan(context);
  if (!only.empty()) plan.shards = std::move(only);
  std::unique_ptr<detail::ListCall> call{
      new detail::TypedListCall<Q, Context>{context, std::move(query), std::move(done)}};
  detail::start_list(queries, plan, std::move(call));
}

}  // namespace usher
