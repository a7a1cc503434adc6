// An archive in a bucket with the S3 API, and the choice between that and a folder.
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <format>
#include <string_view>
#include <thread>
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

// In Base64. A bucket with Object Lock refuses a write without a checksum.
std::string content_md5(const std::string& bytes) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  std::array<unsigned char, std::size_t{2} * EVP_MAX_MD_SIZE> text{};
  unsigned size = 0;
  EVP_Digest(bytes.data(), bytes.size(), digest.data(), &size, EVP_md5(), nullptr);
  EVP_EncodeBlock(text.data(), digest.data(), static_cast<int>(size));
  return reinterpret_cast<const char*>(text.data());
}

std::string_view advice_on(std::string_view code) {
  if (code == "PermanentRedirect" || code == "TemporaryRedirect" ||
      code == "AuthorizationHeaderMalformed")
    return " (check that AWS_REGION is the bucket's region)";
  if (code == "InvalidAccessKeyId" || code == "SignatureDoesNotMatch")
    return " (check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY)";
  if (code == "AccessDenied") return " (the key needs the rights to list, read, write and delete)";
  if (code == "RequestTimeTooSkewed") return " (correct this machine's clock)";
  if (code == "InvalidObjectState")
    return " (the object is in cold storage: restore it there first)";
  return "";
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
    if (answer && answer->status == 404 && code_in(*answer) == "NoSuchKey") return std::nullopt;
    return fault("read " + name + " from", answer);
  }

  Result<bool> create(const std::string& name, const std::string& bytes) override {
    const auto answer = send("PUT", path_of(name), &bytes, "If-None-Match: *");
    if (answer && (answer->status == 200 || answer->status == 412)) return answer->status == 200;
    if (answer && (answer->status == 501 || code_in(*answer) == "NotImplemented"))
      return std::unexpected{options_.url +
                             " does not support conditional writes (If-None-Match), which the "
                             "archive needs. Use another service, or a folder"};
    return fault("write " + name + " to", answer);
  }

  // The object stays, so that a versioned bucket keeps only one.
  Result<bool> protects_objects() override {
    const auto is_refused = [this] {
      return create("write-test", "usher\n").transform([](bool is_created) { return !is_created; });
    };
    return is_refused().and_then(
        [&](bool was_refused) { return was_refused ? true : is_refused(); });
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
      if (!answer || answer->status != 200) return fault("list", answer);
      const std::string before = after;
      for (const std::string& folder : texts_after("<Prefix>", answer->body)) {
        if (folder.size() <= prefix_.size() || !folder.ends_with('/')) continue;
        names.push_back(folder.substr(prefix_.size(), folder.size() - prefix_.size() - 1));
        after = std::max(after, folder + "~");  // sorts after every name in that folder
      }
      if (texts_after("<IsTruncated>", answer->body) != std::vector<std::string>{"true"})
        return names;
      if (after == before)
        return std::unexpected{options_.url +
                               " has too many other objects: use a prefix of its own"};
    }
  }

 private:
  using Answer = std::expected<HttpsAnswer, NoAnswer>;
  static constexpr DurationMs request_ms_max = 60'000;

  [[nodiscard]] std::string path_of(const std::string& name) const { return "/" + prefix_ + name; }

  static std::string code_in(const HttpsAnswer& answer) {
    constexpr std::size_t code_bytes_max = 64;
    const auto codes = texts_after("<Code>", answer.body);
    return codes.empty() ? std::string{} : codes.front().substr(0, code_bytes_max);
  }

  [[nodiscard]] std::unexpected<std::string> fault(const std::string& what,
                                                   const Answer& answer) const {
    const std::string why = answer ? std::format("status {} {}{}", answer->status, code_in(*answer),
                                                 advice_on(code_in(*answer)))
                                   : answer.error().why;
    return std::unexpected{std::format("cannot {} {}: {}", what, options_.url, trimmed(why))};
  }

  // 409 says that another request for the object was under way.
  static bool may_pass(const Answer& answer) {
    constexpr std::array statuses{408, 409, 429, 500, 502, 503, 504};
    return !answer || std::ranges::contains(statuses, answer->status) ||
           (answer->status == 400 && code_in(*answer) == "RequestTimeout");
  }

  // Every request can be repeated. A repeated `create` may find what its first attempt wrote.
  Answer send(const char* method, const std::string& target, const std::string* body = nullptr,
              const char* condition = nullptr) {
    using Steady = std::chrono::steady_clock;
    constexpr std::chrono::milliseconds first_pause{200}, pause_step{50};
    const auto give_up_at = Steady::now() + std::chrono::milliseconds{2 * request_ms_max};
    auto pause = first_pause;
    for (unsigned attempts = 1;; ++attempts, pause *= 2) {
      Answer answer = send_once(method, target, body, condition);
      // A list that fails after its status line still has status 200.
      if (answer && answer->status == 200 && target.starts_with('?') &&
          !answer->body.contains("</ListBucketResult>"))
        answer = std::unexpected{NoAnswer{"the answer is not a complete list of objects"}};
      if (!may_pass(answer) || attempts >= options_.attempts_max || Steady::now() >= give_up_at)
        return answer;
      for (const auto until = Steady::now() + pause; Steady::now() < until;) {
        if (options_.is_cancelled()) return answer;
        std::this_thread::sleep_for(pause_step);
      }
    }
  }

  Answer send_once(const char* method, const std::string& target, const std::string* body,
                   const char* condition) {
    HttpsCall request;
    request.url = url_ + target;
    request.method = method;
    request.body = body;
    request.headers = {"x-amz-content-sha256: " + (body ? sha256_hex(*body) : sha256_hex({}))};
    if (body) request.headers.emplace_back("Content-Type: application/octet-stream");
    if (body) request.headers.push_back("Content-MD5: " + content_md5(*body));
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
  const std::unexpected<std::string> malformed{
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
  if (path == "/" || !is_plain_path(path) || path.contains("//") || path.contains("./"))
    return malformed;
  if (!base_url(endpoint) || !is_plain_path(complete.region))
    return std::unexpected<std::string>{
        "AWS_ENDPOINT_URL must be like https://HOST, and AWS_REGION like eu-central-1"};
  if (options.key_id.empty() || options.secret.empty())
    return std::unexpected<std::string>{
        "a bucket needs AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"};
  const std::size_t bucket_end = path.find('/');
  return std::make_unique<S3>(std::move(complete), endpoint + "/" + path.substr(0, bucket_end),
                              path.substr(bucket_end + 1));
}

}  // namespace usher::archive
