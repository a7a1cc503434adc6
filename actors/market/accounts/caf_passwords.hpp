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

  Task<std::string> hash_password(std::string client, std::string password) override {
    return run<std::string>(
        std::move(client),
        [password = std::move(password), scrypt = scrypt_]() -> Answered<std::string> {
          auto hash = usher::hash_password(password, random_salt(), scrypt);
          if (hash.empty()) return failed_with(Failure::unavailable);
          return hash;
        });
  }
  Task<bool> verify_password(std::string client, std::string password, std::string hash,
                             std::function<bool()> is_wanted) override {
    return run<bool>(std::move(client),
                     [password = std::move(password), hash = std::move(hash),
                      is_wanted = std::move(is_wanted), scrypt = scrypt_]() -> Answered<bool> {
                       return is_wanted() && usher::verify_password(password, hash, scrypt);
                     });
  }

 private:
  template <class T, class Work>
  Task<T> run(std::string client, Work work) {
    return from_callback<T>(
        [this, client = std::move(client), work = std::move(work)](Callback<T> done) mutable {
          door_.run(queue_, client, std::move(done), std::move(work));
        });
  }

  Door& door_;
  const caf::actor queue_;
  const ScryptParameters scrypt_;
};

}  // namespace usher
