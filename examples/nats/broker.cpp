#include "examples/nats/broker.hpp"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <sstream>

#include "examples/nats/faults.hpp"

namespace usher::nats {
namespace {

constexpr int patience_ms = 5'000;
constexpr const char* id_header = "Nats-Msg-Id";
constexpr const char* needs_cluster = "--replicas above 1 needs a cluster of NATS servers";

void expect(natsStatus status, const std::string& what) {
  if (status == NATS_OK) return;
  const char* more = nats_GetLastError(nullptr);
  throw Fault{what + ": " + natsStatus_GetText(status) +
              (more ? std::string{" ("} + more + ")" : "")};
}

// Without a name and a password, which are for nobody who reads the log.
std::string shown(const std::string& url) { return url.substr(url.rfind('@') + 1); }

std::vector<std::string> split(const std::string& urls) {
  std::vector<std::string> all;
  std::istringstream in{urls};
  for (std::string url; std::getline(in, url, ',');) all.push_back(url);
  return all;
}

std::string_view body_of(const natsMsg* message) {
  return {natsMsg_GetData(message), static_cast<std::size_t>(natsMsg_GetDataLength(message))};
}

}  // namespace

Broker::Broker(const Options& options) : options_(options) {
  natsOptions* made = nullptr;
  expect(natsOptions_Create(&made), "NATS");
  const std::unique_ptr<natsOptions, decltype(&natsOptions_Destroy)> settings{made,
                                                                              natsOptions_Destroy};
  const auto servers = split(options.url);
  std::vector<const char*> urls;
  for (const auto& server : servers) urls.push_back(server.c_str());
  expect(natsOptions_SetServers(made, urls.data(), static_cast<int>(urls.size())),
         shown(options.url));
  natsOptions_SetName(made, "usher-nats");
  natsOptions_SetMaxReconnect(made, -1);
  natsOptions_SetIOBufSize(made, 256 << 10);  // a batch
  if (!options.credentials.empty())
    expect(natsOptions_SetUserCredentialsFromFiles(made, options.credentials.c_str(), nullptr),
           options.credentials);
  natsConnection* connection = nullptr;
  expect(natsConnection_Connect(&connection, made), shown(options.url));
  connection_.reset(connection);
  jsCtx* context = nullptr;
  expect(natsConnection_JetStream(&context, connection, nullptr), "JetStream");
  context_.reset(context);

  natsInbox* inbox = nullptr;
  expect(natsInbox_Create(&inbox), "NATS");
  inbox_ = std::string{inbox} + '.';
  natsInbox_Destroy(inbox);
  natsSubscription* answers = nullptr;
  expect(natsConnection_SubscribeSync(&answers, connection, (inbox_ + '*').c_str()), "NATS");
  answers_.reset(answers);
}

// ---- the stream

Broker::Stream Broker::look() {
  jsStreamInfo* info = nullptr;
  jsErrCode error = {};
  const auto status =
      js_GetStreamInfo(&info, context_.get(), options_.stream.c_str(), nullptr, &error);
  if (error == JSStreamNotFoundErr || status == NATS_NOT_FOUND) return {};
  expect(status, "the stream " + options_.stream);
  const Stream stream{true, info->State.Msgs, info->State.LastSeq};
  message_bytes_max_ = info->Config->MaxMsgSize;
  jsStreamInfo_Destroy(info);
  return stream;
}

void Broker::make_stream() {
  const std::string all = options_.prefix + ".>";
  const char* subjects[] = {all.c_str()};
  jsStreamConfig config;
  jsStreamConfig_Init(&config);
  config.Name = options_.stream.c_str();
  config.Subjects = subjects;
  config.SubjectsLen = 1;
  config.Replicas = std::max(options_.replicas, 1);
  jsErrCode error = {};
  const auto status = js_AddStream(nullptr, context_.get(), &config, nullptr, &error);
  if (error == JSStreamReplicasNotSupportedErr) throw Hopeless{needs_cluster};
  expect(status, "the stream " + options_.stream + " can't be made");
}

void Broker::update_replicas() {
  if (options_.replicas == 0) return;
  jsStreamInfo* found = nullptr;
  expect(js_GetStreamInfo(&found, context_.get(), options_.stream.c_str(), nullptr, nullptr),
         "the stream " + options_.stream);
  const std::unique_ptr<jsStreamInfo, decltype(&jsStreamInfo_Destroy)> info{found,
                                                                            jsStreamInfo_Destroy};
  if (info->Config->Replicas == options_.replicas) return;
  if (!info->Cluster || !info->Cluster->Name) throw Hopeless{needs_cluster};
  info->Config->Replicas = options_.replicas;
  expect(js_UpdateStream(nullptr, context_.get(), info->Config, nullptr, nullptr),
         "failed to change the replicas of stream " + options_.stream);
}

// ---- publishing

// Its headers count, too: their names and line ends, and what insist() adds to the id.
bool Broker::takes(const Message& message) const {
  constexpr std::size_t around_values = 64;
  const auto bytes = static_cast<std::int64_t>(message.body.size() + message.id.size() +
                                               options_.stream.size() + around_values);
  return bytes <= natsConnection_GetMaxPayload(connection_.get()) &&
         (message_bytes_max_ <= 0 || bytes <= message_bytes_max_);
}

void Broker::send(const Message& message, const std::string& id) {
  std::string subject = options_.prefix + '.' + message.subject;
  std::replace(subject.begin(), subject.end(), ':', '.');
  const auto answer_to = inbox_ + std::to_string(sent_++);
  natsMsg* made = nullptr;
  expect(natsMsg_Create(&made, subject.c_str(), answer_to.c_str(), message.body.data(),
                        static_cast<int>(message.body.size())),
         subject);
  const Owned<natsMsg> owned{made};
  expect(natsMsgHeader_Set(made, id_header, id.c_str()), subject);
  expect(natsMsgHeader_Set(made, "Nats-Expected-Stream", options_.stream.c_str()), subject);
  expect(natsConnection_PublishMsg(connection_.get(), made), subject);
}

// `serial`: which of those that were sent the broker speaks of.
Broker::Stored Broker::hear(std::uint64_t& serial) {
  natsMsg* answer = nullptr;
  expect(natsSubscription_NextMsg(&answer, answers_.get(), patience_ms), "no word from the stream");
  const Owned<natsMsg> owned{answer};
  if (natsMsg_IsNoResponders(answer)) throw Fault{"there is no stream " + options_.stream};
  serial = std::strtoull(natsMsg_GetSubject(answer) + inbox_.size(), nullptr, 10);
  const auto said = nlohmann::json::parse(body_of(answer), nullptr, /*allow_exceptions=*/false);
  if (!said.is_object() || said.contains("error") || !said.contains("seq"))
    throw Fault{"the stream takes nothing: " + std::string{body_of(answer)}};
  return {said.at("seq"), said.value("duplicate", false)};
}

void Broker::publish(const std::vector<Message>& messages, std::vector<bool>& stored) {
  stored.assign(messages.size(), false);
  const auto first = sent_;
  for (const Message& message : messages) send(message, message.id);
  // One way there and back: then most of the answers are here, and nobody is woken for each.
  expect(natsConnection_FlushTimeout(connection_.get(), patience_ms), "publishing");
  std::vector<std::pair<std::size_t, std::uint64_t>> known;
  for (std::size_t heard = 0; heard < messages.size();) {
    std::uint64_t serial = 0;
    const auto answer = hear(serial);
    if (serial < first) continue;  // of a batch that was given up
    ++heard;
    if (answer.is_known)
      known.emplace_back(serial - first, answer.number);
    else
      stored[serial - first] = true;
  }
  for (const auto& [index, number] : known) {
    insist(messages[index], number);
    stored[index] = true;
  }
}

// The broker knows the id. That is no proof: it may have lost the message behind it.
void Broker::insist(const Message& message, std::uint64_t number) {
  auto id = message.id;
  for (int again = 1;; ++again) {
    const auto found = message_at(number);
    const char* has = nullptr;
    if (found && natsMsgHeader_Get(found.get(), id_header, &has) == NATS_OK && has == id) return;
    id = message.id + '/' + std::to_string(again);
    send(message, id);
    std::uint64_t serial = 0;
    const auto answer = hear(serial);
    if (!answer.is_known) return;
    number = answer.number;
  }
}

// ---- reading back

Broker::Owned<natsMsg> Broker::message_at(std::uint64_t number) {
  natsMsg* message = nullptr;
  const auto status =
      js_GetMsg(&message, context_.get(), options_.stream.c_str(), number, nullptr, nullptr);
  if (status == NATS_NOT_FOUND) return nullptr;
  expect(status, "reading back");
  return Owned<natsMsg>{message};
}

std::string Broker::body_at(std::uint64_t number) {
  const auto message = message_at(number);
  return message ? std::string{body_of(message.get())} : std::string{};
}

void Broker::read(std::uint64_t first, std::uint64_t last, const Reader& reader) {
  if (first > last) return;
  jsSubOptions options;
  jsSubOptions_Init(&options);
  options.Stream = options_.stream.c_str();
  options.Ordered = true;
  options.Config.DeliverPolicy = js_DeliverByStartSequence;
  options.Config.OptStartSeq = first;
  natsSubscription* made = nullptr;
  expect(js_SubscribeSync(&made, context_.get(), (options_.prefix + ".>").c_str(), nullptr,
                          &options, nullptr),
         "reading the stream");
  const Owned<natsSubscription> subscription{made};
  for (std::uint64_t number = 0; number < last;) {
    natsMsg* message = nullptr;
    expect(natsSubscription_NextMsg(&message, made, patience_ms), "reading the stream");
    const Owned<natsMsg> owned{message};
    jsMsgMetaData* about = nullptr;
    expect(natsMsg_GetMetaData(&about, message), "reading the stream");
    number = about->Sequence.Stream;
    jsMsgMetaData_Destroy(about);
    if (number <= last) reader(number, body_of(message));
  }
}

}  // namespace usher::nats
