// The fingerprint of once.hpp. It needs no actors, so the fuzz targets can link it.
#include "actors/market/core/once.hpp"
#include "persistence/checksum.hpp"

namespace usher {

RequestKey::Fingerprint fingerprint_of(const std::vector<std::string>& parts) {
  std::string bytes;
  for (const auto& part : parts) bytes.append(std::to_string(part.size())).append(":").append(part);
  return hash_of(bytes);
}

}  // namespace usher
