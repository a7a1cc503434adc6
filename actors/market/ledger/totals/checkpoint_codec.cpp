#include "actors/market/ledger/totals/checkpoint_codec.hpp"

#include "actors/runtime/codec/members.hpp"

namespace usher {

static void put(ByteWriter& out, const Balances& balances) { put(out, balances.postings()); }
static void get(ByteReader& in, Balances& balances) {
  std::vector<Posting> postings;
  get(in, postings);
  balances = Balances{postings};
}

// A pair, or an array of two.
template <class T>
concept StoredPair = std::tuple_size<T>::value == 2;

template <StoredPair T>
static void put(ByteWriter& out, const T& pair) {
  std::apply(PutEach{out}, pair);
}
template <StoredPair T>
static void get(ByteReader& in, T& pair) {
  std::apply(GetEach{in}, pair);
}

// A map or a set is written like a vector. Its elements are sorted, so reading needs no search.
template <class T, class = typename T::key_compare>
static void put(ByteWriter& out, const T& sorted) {
  out.varint(sorted.size());
  for (const auto& element : sorted) put(out, element);
}
template <class Element, class T>
static void get_sorted(ByteReader& in, T& sorted, const Element& empty) {
  for (std::uint64_t left = in.varint(); left > 0 && in.ok(); --left) {
    Element element = empty;
    get(in, element);
    sorted.insert(sorted.end(), std::move(element));
  }
}
template <class Key, class Value>
static void get(ByteReader& in, std::map<Key, Value>& map) {
  get_sorted(in, map, std::pair{Key{}, Value{}});
}
template <class Key>
static void get(ByteReader& in, std::set<Key>& set) {
  get_sorted(in, set, Key{});
}

template <class T>
std::string Checkpoint<T>::encode() const {
  ByteWriter out;
  PutEach{out.u8(checkpoint_format)}(position, value);
  return out.u32(crc32c(out.view())).take();
}

template <class T>
std::optional<Checkpoint<T>> Checkpoint<T>::decode(std::string_view bytes) {
  if (bytes.size() < sizeof(std::uint32_t)) return std::nullopt;
  const std::string_view body = bytes.substr(0, bytes.size() - sizeof(std::uint32_t));
  if (ByteReader{bytes.substr(body.size())}.u32() != crc32c(body)) return std::nullopt;
  ByteReader in{body};
  if (in.u8() != checkpoint_format) return std::nullopt;
  Checkpoint read;
  GetEach{in}(read.position, read.value);
  if (!in.done() || read.position.next == 0) return std::nullopt;
  return read;
}

template struct Checkpoint<ShardBooks>;
template struct Checkpoint<ContactIndex>;

}  // namespace usher
