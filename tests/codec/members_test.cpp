// Fields that are derived from a struct, and the mistakes that do not compile.
#include "actors/runtime/codec/members.hpp"

#include <doctest/doctest.h>

#include "actors/market/core/stream_table.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "base/hex.hpp"

namespace members_test {
namespace {

using namespace usher;

template <class T>
concept Writable = requires(ByteWriter& out, const T& value) { put(out, value); };
template <class T>
concept Readable = requires(ByteReader& in, T& value) { get(in, value); };

struct Forgetful {
  std::string text;
  bool forgotten = false;
};
auto fields(As<Forgetful> auto& x) { return std::tie(x.text); }

struct Search {
  std::string text;
  bool may_be_stale = false;
  std::uint64_t limit = 0;
};
auto fields(As<Search> auto& x) { return std::tie(x.limit, x.text); }
auto unlisted(As<Search> auto& x) { return std::tie(x.may_be_stale); }

struct Row {
  std::uint64_t number = 0;
};
void put(ByteWriter& out, const Row& row) { out.u16(static_cast<std::uint16_t>(row.number)); }
void get(ByteReader& in, Row& row) { row.number = in.u16(); }

struct Query {
  using Item = Row;
  UserId user;
  std::optional<Search> search;
  std::vector<Row> rows;
};

}  // namespace

// A nested value is written by the same put(), so this holds at any depth.
TEST_CASE("a list that forgets a member does not compile") {
  CHECK_FALSE(Writable<Forgetful>);
  CHECK_FALSE(Readable<Forgetful>);
  CHECK(Writable<Search>);
  CHECK(Readable<Search>);
}

TEST_CASE("a struct with its own format does not compile where that format is unknown") {
  CHECK_FALSE(Writable<Ticket::Listing>);
  CHECK_FALSE(Readable<Ticket::Hold>);
}

TEST_CASE("members are written in order, each by its own list or overload if it has one") {
  ByteWriter out;
  put(out, Query{{"a"}, Search{"b", true, 7}, {{9}}});
  CHECK(to_hex(out.view()) == "016101070162010009");
  const Query read = read_all<Query>(out.view()).value();
  CHECK(read.user.text == "a");
  CHECK(read.search.value().limit == 7);
  CHECK_FALSE(read.search.value().may_be_stale);
  CHECK(read.rows.at(0).number == 9);
}

template <char Letter, int... Types>
using TableWith = StreamTable<StreamRow<Row, int, 'a', 1>, StreamRow<Query, int, Letter, Types...>>;

TEST_CASE("a stream letter or a record type that is taken is noticed") {
  CHECK(TableWith<'b'>::has_unique_letters());
  CHECK_FALSE(TableWith<'a'>::has_unique_letters());
  CHECK_FALSE(TableWith<'k'>::has_unique_letters());
  CHECK(TableWith<'b', 2, 3>::has_unique_record_types());
  CHECK_FALSE(TableWith<'b', 1>::has_unique_record_types());
  CHECK_FALSE(TableWith<'b', 2, 2>::has_unique_record_types());
  CHECK_FALSE(TableWith<'b', 48>::has_unique_record_types());
  CHECK_FALSE(TableWith<'b', 60'000>::has_unique_record_types());
}

}  // namespace members_test
