// Turns accounts that are named by their address into erasable ones, while a journal is copied
// offline. Each record stays one record, so that positions in the feed keep their meaning.
#pragma once

#include <expected>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/runtime/model/request_key.hpp"
#include "persistence/journal.hpp"

namespace usher {

class AccountRewrite {
 public:
  explicit AccountRewrite(const Journal& from);

  // Removes addresses, their unkeyed hashes and password hashes, and gives each user who has had an
  // address a stream of their own. Takes the records in the order of their streams.
  [[nodiscard]] std::expected<void, std::string> rewrite(Record& record);
  // Afterwards: the erasable events that give the accounts their details back, unless a closing
  // has erased them.
  [[nodiscard]] std::vector<StreamAppend> details() const;

 private:
  struct Stream {
    Account::State account;  // of the address's latest user
    Version first = 0;       // the version of that user's sign-up; 0: the stream stays as it is
    Version last = 0;
  };

  std::expected<void, std::string> rewrite_account(const Email& address, Record& record);
  void rewrite_claim(Record& record) const;

  std::map<Email, Stream> streams_;
  std::set<RequestKey::Fingerprint> fingerprints_;  // of the addresses
};

// Whether a history ends before the details that a rewrite has appended. It reads every account.
[[nodiscard]] std::expected<bool, std::string> lacks_account_details(const Journal& journal);

}  // namespace usher
