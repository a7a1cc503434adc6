// RocksDB's own skip list, which compares keys by one call instead of four.
//
// Debian builds RocksDB with its assertions, and those of the skip list compare keys once more
// behind each insert. Each comparison went through two virtual calls, a counter of the thread and
// memcmp. docs/operating/performance.md has the gain.
#pragma once

#include <rocksdb/memtablerep.h>

#include <memory>

namespace usher {

// The order of a memtable whose family is sorted by bytes: by key, and the newest first. RocksDB
// calls the form of its entries frozen (memtablerep.h): the length of the next two as a varint, the
// key, and its sequence number and type as a little-endian word. Any thread.
class MemtableOrder final : public rocksdb::MemTableRep::KeyComparator {
 public:
  int operator()(const char* entry, const char* other) const override;
  // `other`: without the length.
  int operator()(const char* entry, const rocksdb::Slice& other) const override;
};

// Only for families that are sorted by bytes. Nothing that is on the disk depends on it.
[[nodiscard]] std::shared_ptr<rocksdb::MemTableRepFactory> skip_lists_by_bytes();

}  // namespace usher
