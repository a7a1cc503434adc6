// usher-events: members that take and acknowledge events as fast as they get them, from a shop or
// from a stream of NATS JetStream; and a publisher for the latter. bench/events starts it and says
// what is measured. The address of what it asks, and of whom, come as arguments; the operator's
// token from USHER_OPERATOR_TOKEN. Results are one JSON object on stdout.
#include <httplib.h>
#include <nats/nats.h>

#include <atomic>
#include <charconv>
#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

namespace {

constexpr int batch = 500;
constexpr int wait_ms = 1'000;
constexpr const char* stream = "bench";
constexpr const char* subjects = "bench.>";

struct Arguments {
  std::string what, address;
  std::uint64_t events = 0;
  int members = 1;
};

[[noreturn]] void fail(const std::string& why) { throw std::runtime_error{why}; }
void expect(natsStatus status, const char* what) {
  if (status != NATS_OK) fail(std::string{what} + ": " + natsStatus_GetText(status));
}

// ---- of a shop

httplib::Client client_of(const Arguments& arguments) {
  const char* token = std::getenv("USHER_OPERATOR_TOKEN");
  if (!token) fail("set USHER_OPERATOR_TOKEN");
  httplib::Client client{arguments.address};
  client.set_bearer_token_auth(token);
  client.set_keep_alive(true);
  client.set_tcp_nodelay(true);
  client.set_read_timeout(std::chrono::seconds{30});
  return client;
}

std::string tell(httplib::Client& client, const char* what, const std::string& body) {
  const std::string path = std::string{"/api/subscriptions/bench"} + what;
  const auto answer = *what == '\0' ? client.Put(path.c_str(), body, "application/json")
                                    : client.Post(path.c_str(), body, "application/json");
  if (!answer) fail("no answer from the shop");
  if (answer->status >= 300) fail(path + ": " + std::to_string(answer->status) + answer->body);
  return answer->body;
}

void subscribe(const Arguments& arguments) {
  auto client = client_of(arguments);
  tell(client, "", R"({"subjects":["ticket:*"],"inFlightMax":1000,"ackWaitMs":30000})");
}

// The leases of a batch, as the list that an acknowledgement wants; how many they are.
int read_leases(std::string_view events, std::string& leases) {
  constexpr std::string_view field = "\"lease\":";
  int count = 0;
  leases.clear();
  for (auto at = events.find(field); at != std::string_view::npos; at = events.find(field, at)) {
    at += field.size();
    const auto end = events.find('"', at + 1) + 1;
    leases.append(count++ == 0 ? "" : ",").append(events.substr(at, end - at));
  }
  return count;
}

void take_from_shop(const Arguments& arguments, std::atomic<std::uint64_t>& done) {
  auto client = client_of(arguments);
  const std::string next =
      "{\"limit\":" + std::to_string(batch) + ",\"waitMs\":" + std::to_string(wait_ms) + "}";
  std::string leases;
  while (done < arguments.events) {
    const int count = read_leases(tell(client, "/next", next), leases);
    if (count == 0) continue;
    tell(client, "/ack", "{\"leases\":[" + leases + "]}");
    done += static_cast<std::uint64_t>(count);
  }
}

// ---- of JetStream

struct Connection {
  explicit Connection(const Arguments& arguments) {
    expect(natsConnection_ConnectTo(&connection, arguments.address.c_str()), "NATS");
    jsOptions options;
    jsOptions_Init(&options);
    options.PublishAsync.MaxPending = 4'000;
    options.PublishAsync.StallWait = 10'000;
    options.PublishAsync.ErrHandler = [](jsCtx*, jsPubAckErr* error, void*) {
      std::fprintf(stderr, "not published: %s\n", error->ErrText);
      std::abort();
    };
    expect(natsConnection_JetStream(&context, connection, &options), "JetStream");
  }
  ~Connection() {
    jsCtx_Destroy(context);
    natsConnection_Destroy(connection);
  }
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  natsConnection* connection = nullptr;
  jsCtx* context = nullptr;
};

void make_stream(const Arguments& arguments) {
  const Connection to{arguments};
  js_DeleteStream(to.context, stream, nullptr, nullptr);
  jsStreamConfig config;
  jsStreamConfig_Init(&config);
  const char* all[] = {subjects};
  config.Name = stream;
  config.Subjects = all;
  config.SubjectsLen = 1;
  config.Storage = js_FileStorage;
  expect(js_AddStream(nullptr, to.context, &config, nullptr, nullptr), "the stream");
  jsConsumerConfig consumer;
  jsConsumerConfig_Init(&consumer);
  consumer.Durable = "members";
  consumer.AckPolicy = js_AckExplicit;
  consumer.MaxAckPending = 10'000;
  expect(js_AddConsumer(nullptr, to.context, stream, &consumer, nullptr, nullptr), "the consumer");
}

void take_from_stream(const Arguments& arguments, std::atomic<std::uint64_t>& done) {
  const Connection from{arguments};
  natsSubscription* subscription = nullptr;
  jsSubOptions options;
  jsSubOptions_Init(&options);
  options.Stream = stream;
  options.Consumer = "members";
  expect(js_PullSubscribe(&subscription, from.context, subjects, "members", nullptr, &options,
                          nullptr),
         "the consumer");
  while (done < arguments.events) {
    natsMsgList list{};
    const auto status = natsSubscription_Fetch(&list, subscription, batch, wait_ms, nullptr);
    if (status != NATS_TIMEOUT) expect(status, "events");
    for (int i = 0; i < list.Count; ++i) expect(natsMsg_Ack(list.Msgs[i], nullptr), "ack");
    expect(natsConnection_Flush(from.connection), "ack");
    done += static_cast<std::uint64_t>(list.Count);
    natsMsgList_Destroy(&list);
  }
  natsSubscription_Destroy(subscription);
}

// As large as those of usher-nats, and each with an id of its own. `members` at a time, until all
// of these are acknowledged, as `nats bench` does it with 100; none: without a pause.
void publish(const Arguments& arguments) {
  const Connection to{arguments};
  const auto wait = [&] {
    jsPubOptions patience;
    jsPubOptions_Init(&patience);
    patience.MaxWait = 60'000;
    expect(js_PublishAsyncComplete(to.context, &patience), "publishing");
  };
  const auto at_once = static_cast<std::uint64_t>(arguments.members);
  const std::string body =
      R"({"at":"2026-01-01T00:00:00.000Z","data":{"id":"65a1f0c2b3d4e5f60718293a","price":20.00,)"
      R"("title":"Concert number 100000","userId":"seller100","version":0},"id":"12-34567",)"
      R"("subject":"ticket:created"})";
  for (std::uint64_t i = 0; i < arguments.events; ++i) {
    const auto id = std::to_string(i);
    jsPubOptions options;
    jsPubOptions_Init(&options);
    options.MsgId = id.c_str();
    expect(js_PublishAsync(to.context, "bench.ticket.created", body.data(),
                           static_cast<int>(body.size()), &options),
           "publishing");
    if (at_once > 0 && (i + 1) % at_once == 0) wait();
  }
  wait();
}

// ----

using Clock = std::chrono::steady_clock;
double seconds(Clock::time_point at) {
  return std::chrono::duration<double>(at.time_since_epoch()).count();
}

void run(const Arguments& arguments) {
  const auto began = Clock::now();
  std::atomic<std::uint64_t> done{0};
  if (arguments.what == "subscribe") return subscribe(arguments);
  if (arguments.what == "make-stream") return make_stream(arguments);
  if (arguments.what == "publish") {
    publish(arguments);
    done = arguments.events;
  } else {
    const auto take = arguments.what == "take" ? take_from_shop : take_from_stream;
    std::vector<std::jthread> members;
    members.reserve(static_cast<std::size_t>(arguments.members));
    for (int i = 0; i < arguments.members; ++i)
      members.emplace_back([&] {
        try {
          take(arguments, done);
        } catch (const std::exception& error) {
          std::fprintf(stderr, "usher-events: %s\n", error.what());
          std::_Exit(1);
        }
      });
  }
  // By the clock that all programs of a machine share.
  std::printf("{\"events\":%llu,\"began\":%.6f,\"ended\":%.6f}\n",
              static_cast<unsigned long long>(done.load()), seconds(began), seconds(Clock::now()));
}

}  // namespace

int main(int count, char** words) {
  Arguments arguments;
  const auto number = [&](int index, auto& out) {
    if (count > index) std::from_chars(words[index], words[index] + std::strlen(words[index]), out);
  };
  if (count < 3) {
    std::fprintf(stderr,
                 "usage: usher-events subscribe|take|make-stream|take-stream|publish ADDRESS "
                 "[EVENTS [MEMBERS]]\n");
    return 2;
  }
  arguments.what = words[1];
  arguments.address = words[2];
  number(3, arguments.events);
  number(4, arguments.members);
  try {
    run(arguments);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "usher-events: %s\n", error.what());
    return 1;
  }
  nats_CloseAndWait(5'000);  // as in examples/nats/bridge.cpp
  return 0;
}
