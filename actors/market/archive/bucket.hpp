// Where an archive is stored: a folder, or a bucket with the S3 API. An object's name is
// "FOLDER/FILE". Calls block and may come from any thread. Errors are messages for the operator.
#pragma once

#include <cstddef>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace usher::archive {

template <class T>
using Result = std::expected<T, std::string>;

inline constexpr std::size_t object_bytes_max = std::size_t{256} << 20;

class Bucket {
 public:
  virtual ~Bucket() = default;
  // nullopt: there is no such object.
  [[nodiscard]] virtual Result<std::optional<std::string>> get(const std::string& name) = 0;
  // Both are atomic and durable. `create` gives false, and changes nothing, if the object exists.
  [[nodiscard]] virtual Result<bool> create(const std::string& name, const std::string& bytes) = 0;
  [[nodiscard]] virtual Result<void> replace(const std::string& name, const std::string& bytes) = 0;
  // A missing object is no error.
  [[nodiscard]] virtual Result<void> remove(const std::string& name) = 0;
  [[nodiscard]] virtual Result<std::vector<std::string>> folders() = 0;  // in any order
  // False if `create` overwrites an object. An error if nothing can be created.
  [[nodiscard]] virtual Result<bool> protects_objects() { return true; }
};

struct BucketOptions {
  // file:///FOLDER, s3://BUCKET/PREFIX, or http(s)://HOST/BUCKET/PREFIX
  std::string url;
  std::string key_id = {};
  std::string secret = {};
  std::string region = {};                                    // empty: us-east-1
  std::string endpoint = {};                                  // for s3://; empty: Amazon's
  std::function<bool()> is_cancelled = [] { return false; };  // ends a request that is under way
  unsigned attempts_max = 7;  // of a request that fails for a passing reason; 7 take about 13 s
};

// Checks the options, and makes no request.
[[nodiscard]] Result<std::unique_ptr<Bucket>> open_bucket(const BucketOptions& options);

[[nodiscard]] std::unique_ptr<Bucket> open_folder(std::filesystem::path folder);

}  // namespace usher::archive
