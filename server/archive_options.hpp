// The archive's options from the settings and the environment.
#pragma once

#include <string>

#include "actors/market/archive/bucket.hpp"
#include "config/config.hpp"

namespace usher::cli {

[[nodiscard]] inline archive::BucketOptions bucket_options(const std::string& url,
                                                           const Secrets& secrets) {
  return {url, secrets.s3_key_id, secrets.s3_secret, secrets.s3_region, secrets.s3_endpoint};
}

}  // namespace usher::cli
