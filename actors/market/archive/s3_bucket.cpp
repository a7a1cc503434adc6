// An archive in a bucket with the S3 API, and the choice between that and a folder.
#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "actors/market/archive/bucket.hpp"
#include "actors/market/outbound/https_call.hpp"
#include "base/hex.hpp"
#include "base/host_port.hpp"
#include "base/text.hpp"

namespace usher::archive {
namespace {

std::string sha256_hex(const std::string& bytes) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), digest.data());
  return to_hex({reinterpret_cast<const char*>(digest.data()), digest.size()});
}

// Such a text needs no escaping in a URL, a signature or XML.
bool is_plain_path(std::string_view text) {
  constexpr std::string_view allowed =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-._/";
  return text.find_first_not_of(allowed) == std::string_view::npos;
}

// The plain texts that follow each `tag`. Usher reads nothing else of an answer's XML.
std::vector<std::string> texts_after(std::string_view tag, std::string_view xml) {
  std::vector<std::string> texts;
  for (auto at = xml.find(tag); at != std::string_view::npos; at = xml.find(tag)) {
    xml.remove_prefix(at + tag.size());
    if (const auto text = xml.substr(0, xml.find('<')); is_plain_path(text))
      texts.emplace_back(text);
  }
  return texts;
}

class S3 final : public Bucket {
 public:
  // `prefix` is empty, or ends with a slash.
  S3(BucketOptions options, std::string bucket_url, std::string prefix)
      : options_(std::move(options)), url_(std::move(bucket_url)), prefix_(std::move(prefix)) {}

  Result<std::optional<std::string>> get(const std::string& name) override {
    auto answer = send("GET", path_of(name));
    if (answer && answer->status == 200) return std::move(answer->body);
    if (answer && answer->status == 404 && code_in(*answer) != "NoSuchBucket") return std::nullopt;
    return fault("read " + name + " from", answer);
  }

  Result<bool> create(const std::string& name, const std::string& bytes) override {
    const auto answer = send("PUT", path_of(name), &bytes, "If-None-Match: *");
    if (answer && (answer->status == 200 || answer->status == 412)) return answer->status == 200;
    return fault("write " + name + " to", answer);
  }

  Result<void> replace(const std::string& name, const std::string& bytes) override {
    const auto answer = send("PUT", path_of(name), &bytes);
    if (answer && answer->status == 200) return {};
    return fault("write " + name + " to", answer);
  }

  Result<void> remove(const std::string& name) override {
    const auto answer = send("DELETE", path_of(name));
    if (answer && (answer->status / 100 == 2 || answer->status == 404)) return {};
    return fault("delete " + name + " from", answer);
  }

  Result<std::vector<std::string>> folders() override {
    std::vector<std::string> names;
    for (std::string after;;) {
      // libcurl 7.88 signs the query as it is written, so it must be sorted.
      Form query{{"delimiter", "/"}, {"list-type", "2"}};
      if (!prefix_.empty()) query.emplace_back("prefix", prefix_);
      if (!after.empty()) query.emplace_back("start-after", after);
      const auto answer = send("GET", "?" + url_encoded(query));
      if (!answer || answer->status != 200 ||
          answer->body.find("<ListBucketResult") == std::string::npos)
        return fault("list", answer);
      const std::string before = after;
      for (const std::string& folder : texts_after("<Prefix>", answer->body)) {
        if (folder.size() <= prefix_.size() || !folder.ends_with('/')) continue;
        names.push_back(folder.substr(prefix_.size(), folder.size() - prefix_.size() - 1));
        after = std::max(after, folder + "~");  // sorts after every name in that folder
      }
      if (texts_after("<IsTruncated>", answer->body) != std::vector<std::string>{"true"})
        return names;
      if (after == before)
        return tl::unexpected{options_.url +
                              " has too many other objects: use a prefix of its own"};
    }
  }

 private:
  using Answer = tl::expected<HttpsAnswer, NoAnswer>;
  static constexpr DurationMs request_ms_max = 60'000;

  [[nodiscard]] std::string path_of(const std::string& name) const { return "/" + prefix_ + name; }

  static std::string code_in(const HttpsAnswer& answer) {
    constexpr std::size_t code_bytes_max = 64;
    const auto codes = texts_after("<Code>", answer.body);
    return codes.empty() ? std::string{} : codes.front().substr(0, code_bytes_max);
  }

  [[nodiscard]] tl::unexpected<std::string> fault(const std::string& what,
                                                  const Answer& answer) const {
    const std::string why =
        answer ? "status " + std::to_string(answer->status) + " " + code_in(*answer)
               : answer.error().why;
    return tl::unexpected{"cannot " + what + " " + options_.url + ": " + std::string{trimmed(why)}};
  }

  Answer send(const char* method, const std::string& target, const std::string* body = nullptr,
              const char* condition = nullptr) {
    HttpsCall request;
    request.url = url_ + target;
    request.method = method;
    request.body = body;
    request.headers = {"x-amz-content-sha256: " + (body ? sha256_hex(*body) : sha256_hex({}))};
    if (body) request.headers.emplace_back("Content-Type: application/octet-stream");
    if (condition) request.headers.emplace_back(condition);
    request.signed_for = "aws:amz:" + options_.region + ":s3";
    request.credentials = options_.key_id + ":" + options_.secret;
    request.timeout_ms = request_ms_max;
    request.body_bytes_max = object_bytes_max;
    request.connections = &connections_;
    request.is_cancelled = &options_.is_cancelled;
    return call(request);
  }

  const BucketOptions options_;
  const std::string url_;
  const std::string prefix_;
  HttpsConnections connections_;
};

}  // namespace

Result<std::unique_ptr<Bucket>> open_bucket(const BucketOptions& options) {
  const tl::unexpected<std::string> malformed{
      "must be file:///FOLDER, s3://BUCKET/PREFIX or https://HOST/BUCKET/PREFIX; a bucket and its "
      "prefix have only letters, digits and - . _ /"};
  constexpr std::string_view separator = "://";
  const std::string& url = options.url;
  const std::size_t scheme_end = url.find(separator);
  if (scheme_end == std::string::npos) return malformed;
  const std::string scheme = url.substr(0, scheme_end);
  std::string path = url.substr(scheme_end + separator.size());
  if (scheme == "file") {
    if (!path.starts_with('/')) return malformed;
    return open_folder(path);
  }

  BucketOptions complete = options;
  if (complete.region.empty()) complete.region = "us-east-1";
  std::string endpoint = options.endpoint.empty()
                             ? "https://s3." + complete.region + ".amazonaws.com"
                             : completed_url(options.endpoint);
  if (scheme != "s3") {
    const std::size_t host_end = std::min(path.find('/'), path.size());
    endpoint = scheme + std::string{separator} + path.substr(0, host_end);
    path.erase(0, host_end);
    if (!base_url(endpoint)) return malformed;
  }
  path = std::string{trimmed(path, "/")} + "/";
  if (path == "/" || !is_plain_path(path) || path.find("//") != std::string::npos ||
      path.find("./") != std::string::npos)
    return malformed;
  if (!base_url(endpoint) || !is_plain_path(complete.region))
    return tl::unexpected<std::string>{
        "AWS_ENDPOINT_URL must be like https://HOST, and AWS_REGION like eu-central-1"};
  if (options.key_id.empty() || options.secret.empty())
    return tl::unexpected<std::string>{
        "a bucket needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"};
  const std::size_t bucket_end = path.find('/');
  return std::make_unique<S3>(std::move(complete), endpoint + "/" + path.substr(0, bucket_end),
                              path.substr(bucket_end + 1));
}

}  // namespace usher::archive
