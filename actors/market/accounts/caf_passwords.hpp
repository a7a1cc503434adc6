// PasswordService over a queue of workers.
#pragma once

#include <caf/actor.hpp>
#include <utility>

#include "actors/market/accounts/password.hpp"
#include "actors/market/accounts/password_service.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

class CafPasswords final : public PasswordService {
 public:
  CafPasswords(Door& door, caf::actor queue, ScryptParameters scrypt)
      : door_(door), queue_(std::move(queue)), scrypt_(scrypt) {}

  void hash_password(const std::string& client, std::string password,
                     Callback<std::string> done) override {
    door_.run(queue_, client, std::move(done),
              [password = std::move(password), scrypt = scrypt_]() -> Answered<std::string> {
                auto hash = usher::hash_password(password, random_salt(), scrypt);
                if (hash.empty()) return failed_with(Failure::unavailable);
                return hash;
              });
  }
  void verify_password(const std::string& client, std::string password, std::string hash,
                       std::function<bool()> is_wanted, Callback<bool> done) override {
    door_.run(queue_, client, std::move(done),
              [password = std::move(password), hash = std::move(hash),
               is_wanted = std::move(is_wanted), scrypt = scrypt_]() -> Answered<bool> {
                return is_wanted() && usher::verify_password(password, hash, scrypt);
              });
  }

 private:
  Door& door_;
  const caf::actor queue_;
  const ScryptParameters scrypt_;
};

}  // namespace usher
