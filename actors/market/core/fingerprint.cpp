// The fingerprints of once.hpp. They need no actors, so the fuzz targets can link them.
#include "actors/market/core/once.hpp"
#include "persistence/checksum.hpp"

namespace usher {

RequestKey::Fingerprint fingerprint_of(const std::vector<std::string>& parts) {
  std::string bytes;
  for (const auto& part : parts) bytes.append(std::to_string(part.size())).append(":").append(part);
  return hash_of(bytes);
}

RequestKey::Fingerprint fingerprint_of_body(const std::string& body) { return hash_of(body); }

}  // namespace usher
