// Accounts and sessions: /api/users.
#include "http/routes/accounts/users.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/accounts/password_service.hpp"
#include "actors/market/accounts/registration.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/core/sealing.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/front/json_body.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/idempotency.hpp"
#include "http/requests/validation.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/routes/context.hpp"
#include "http/routes/reader.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/page_view.hpp"
#include "http/views/problem.hpp"
#include "service/ask.hpp"

namespace usher::http {
namespace {

// One sign-in before the guard: a burst of them waits for the password workers, and each is judged
// when its turn has come. What it says there is read here when the worker has answered.
struct SignInTry {
  std::shared_ptr<SignInGuard> guard;
  std::string address;
  std::string client;
  std::function<TimeMs()> steady_now;
  std::optional<int> pause_s = {};
  bool is_counted = false;

  bool may_go_on() {
    if (!is_counted) pause_s = guard->pause(address, client, steady_now());
    return !pause_s;
  }
  // With its first wrong hash. A further one, of an older spelling, waits behind the first ones of
  // the whole burst: all of these would be checked before one was counted.
  void fail() {
    if (!pause_s && !std::exchange(is_counted, true)) guard->failed(address, client, steady_now());
  }
};

// Whether it is the password of the account that was found.
asio::awaitable<Answered<bool>> verify_password(Market& market, std::shared_ptr<SignInTry> sign_in,
                                                std::string password,
                                                std::optional<std::string> hash) {
  auto start = [&market, sign_in = std::move(sign_in), password = std::move(password),
                hash = std::move(hash)](Callback<bool> done) mutable {
    // Told on the worker, before it looks at the next one.
    auto judge = [sign_in, exists = hash.has_value(), done = std::move(done)](Answered<bool> fits) {
      const bool is_right = fits && *fits && exists;
      if (is_right) sign_in->guard->succeeded(sign_in->address, sign_in->client);
      if (fits && !is_right) sign_in->fail();
      done(fits ? Answered<bool>{is_right} : std::move(fits));
    };
    market.passwords.verify_password(
        client_key(sign_in->client), std::move(password), std::move(hash).value_or(std::string{}),
        [sign_in] { return sign_in->may_go_on(); }, std::move(judge));
  };
  return answer_of<bool>(std::move(start));
}

// Today's name first, then the one that an older account may have.
std::vector<Email> names_of(const Credentials& credentials) {
  std::vector<Email> names{credentials.account};
  if (credentials.former_account != credentials.account)
    names.push_back(credentials.former_account);
  return names;
}

std::vector<std::string> passwords_of(const Credentials& credentials) {
  std::vector<std::string> passwords{credentials.password};
  if (credentials.former_password != credentials.password)
    passwords.push_back(credentials.former_password);
  return passwords;
}

// The account that has one of the names; nullopt: there is none.
asio::awaitable<Answered<std::optional<Account::State>>> known_account(Context& context,
                                                                       std::vector<Email> names) {
  for (const auto& name : names) {
    auto looking = account_named(context, name);
    const auto known = co_await std::move(looking);
    if (known) co_return std::optional{known->state};
    if (!is(known.error(), Rejection::not_found)) co_return tl::unexpected{known.error()};
  }
  co_return std::optional<Account::State>{};
}

// An earlier request under the same key has made the account. Whoever knows its password, too, gets
// the first answer; it is guessed at as slowly as anywhere.
asio::awaitable<Response> sign_up_again(Context& context, const Request& request,
                                        Credentials credentials, Account::State account) {
  const auto tried =
      std::make_shared<SignInTry>(SignInTry{context.sign_in_guard, credentials.account.text,
                                            request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return too_many_requests(*tried->pause_s);
  auto verifying =
      verify_password(context.market, tried, credentials.password, account.password_hash);
  const auto verified = co_await std::move(verifying);
  if (!verified) co_return problem(verified.error());
  if (tried->pause_s) co_return too_many_requests(*tried->pause_s);
  if (!*verified) co_return problem(Refusal{rejections::key_reused, 0, {}});
  co_return begin_session(context, 201, account);
}

// A claim is never erased, so it keeps only a keyed hash of the address, and nothing of the body.
MadeOnce sign_up_once(const Context& context, const Request& request,
                      const std::optional<std::string>& key, const Email& address) {
  auto once = once_of(key, request, /*user=*/{}, "POST /api/users/signup", {address.text},
                      context.deadline());
  if (!once.key) return once;
  const auto keyed = fingerprint_of(
      {hmac_of(key_for_signing(context.options.auth.key), "sign-up " + address.text)});
  // Release 0.3.0 stores and compares the unkeyed one.
  once.key->older_fingerprint =
      all_nodes_read_release_0_4() ? std::exchange(once.key->fingerprint, keyed) : keyed;
  return once;
}

// POST /api/users/signup {email, password}  ->  201 | 400 | 422 | 429 | 503
asio::awaitable<Response> sign_up(Context& context, const Request& request) {
  Market& market = context.market;
  if (const auto wait_s = context.sign_ups.refuse(request.client, market.now()))
    co_return too_many_requests(*wait_s);
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  const auto credentials = validate_sign_up(*body, context.options.validation);
  if (!credentials) co_return problem(credentials.error());
  const auto key = key_where(context.options.keys_on_every_write, request,
                             context.options.idempotency_key_length_max);
  if (!key) co_return problem(Complaints{key.error()});
  const Refusal in_use{Rejection::email_in_use, 0, {}};

  // A taken address is refused before it costs a hash. The aggregate decides when two are as fast;
  // nobody makes an account under a former name any more.
  auto looking = known_account(context, names_of(*credentials));
  auto known = co_await std::move(looking);
  if (!known) co_return problem(known.error());
  if (*known && !*key) co_return problem(in_use);

  // Accounts have ids of the same form as everything else, in the slot of their stream.
  const auto drawn = market.ids.new_order_id(slot_of_text(credentials->account.text));
  const MadeOnce once = sign_up_once(context, request, *key, credentials->account);
  auto claiming = result_of(usher::claim(market, once, drawn.bytes()));
  const auto claim = co_await std::move(claiming);
  if (!claim) co_return problem(claim.error());
  const UserId user{OrderId{claim->id}.hex()};

  if (!*known) {
    auto hashing = result_of(market.passwords, &PasswordService::hash_password,
                             client_key(request.client), credentials->password);
    const auto hash = co_await std::move(hashing);
    if (!hash) co_return problem(hash.error());
    Account::SignUp wanted{user, credentials->email, *hash};
    if (const Language language = language_of(request); !language.tag().empty())
      wanted.language = language.tag();
    auto asking = result_of(open_account(context.call_by({}), credentials->account, wanted));
    const auto account = co_await std::move(asking);
    if (account) {
      context.sign_in_guard->succeeded(credentials->account.text, request.client);
      co_return begin_session(context, 201, *account->state);
    }
    if (!*key || !is(account.error(), Rejection::email_in_use)) co_return problem(account.error());
    auto looking_again = known_account(context, names_of(*credentials));
    known = co_await std::move(looking_again);
    if (!known) co_return problem(known.error());
  }
  if (!*known || (*known)->user != user) co_return problem(in_use);
  auto repeating = sign_up_again(context, request, *credentials, **std::move(known));
  co_return co_await std::move(repeating);
}

// The one account that a sign-in is for. Release 0.1.0 kept non-ASCII spellings of an address
// apart, so an account stored under the typed spelling takes precedence over the normalized name.
asio::awaitable<Answered<Email>> sign_in_name(Context& context, const Credentials& credentials) {
  if (credentials.former_account == credentials.account) co_return credentials.account;
  auto looking = account_named(context, credentials.former_account);
  const auto former = co_await std::move(looking);
  if (former) co_return credentials.former_account;
  if (is(former.error(), Rejection::not_found)) co_return credentials.account;
  co_return tl::unexpected{former.error()};
}

// POST /api/users/signin {email, password}  ->  200 | 400 | 429 | 503
asio::awaitable<Response> sign_in(Context& context, const Request& request) {
  Market& market = context.market;
  if (const auto wait_s = context.sign_ins.refuse(request.client, market.now()))
    co_return too_many_requests(*wait_s);
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  const auto credentials = validate_sign_in(*body);
  if (!credentials) co_return problem(credentials.error());

  auto naming = sign_in_name(context, *credentials);
  const auto name = co_await std::move(naming);
  if (!name) co_return problem(name.error());

  // How many hashes are made follows from what was typed, whatever accounts there are: the time
  // tells nobody which addresses are known. Against an empty hash it takes as long.
  const auto passwords = passwords_of(*credentials);
  const auto tried = std::make_shared<SignInTry>(
      SignInTry{context.sign_in_guard, name->text, request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return too_many_requests(*tried->pause_s);
  auto looking = account_named(context, *name);
  const auto account = co_await std::move(looking);
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  for (const auto& password : passwords) {
    auto hash = account ? std::optional{account->state.password_hash} : std::nullopt;
    auto verifying = verify_password(market, tried, password, std::move(hash));
    const auto verified = co_await std::move(verifying);
    if (!verified) co_return problem(verified.error());
    if (tried->pause_s) co_return too_many_requests(*tried->pause_s);
    if (!*verified) continue;
    // Nobody waits for this, because the next sign-in tries again.
    if (const Language language = language_of(request);
        !account->state.language && !language.tag().empty())
      market.accounts.ask(account->id, Account::SetLanguage{language.tag()}, context.ask_options(),
                          [](const auto&) {});
    co_return begin_session(context, 200, account->state);
  }
  co_return error_response(400, code::invalid_credentials, "Invalid credentials");
}

// POST /api/users/signout  ->  200 | 503
// Ends all sessions of the account. When that could not be recorded the cookie stays, too: a client
// that lost it could not try again.
asio::awaitable<Response> sign_out(Context& context, const Request& request) {
  auto asking_who = current_session(context, request);
  auto session = co_await std::move(asking_who);
  if (!session) co_return problem(session.error());
  if (*session) {
    auto ending = end_sessions(context, **std::move(session));
    const auto ended = co_await std::move(ending);
    if (!ended) co_return problem(ended.error());
  }
  auto response = json_response(200, "{}");
  set_cookie(response, context.options.auth, clearing_cookie(context.options.auth));
  co_return response;
}

// GET /api/users/currentuser  ->  200 | 503
asio::awaitable<Response> get_current_user(Context& context, const Request& request) {
  auto asking_who = current_session(context, request);
  const auto session = co_await std::move(asking_who);
  if (!session) co_return problem(session.error());
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object();
                           json.key("currentUser").raw(current_user_json(*session));
                           json.end_object();
                         }));
}

}  // namespace

Response account_blocked() {
  return error_response(403, code::account_blocked,
                        "This account is blocked. Contact the operator of the shop");
}

Response begin_session(const Context& context, int status, const Account::State& account) {
  if (account.blocked) return account_blocked();
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object().field("email", account.email).field("id", account.user.text).end_object();
  });
  Session session{account.user, account.email, std::nullopt};
  session.version = account.session_version;
  const auto token = issue_token(context.options.auth, session, context.market.now());
  auto response = json_response(status, std::move(body));
  set_cookie(response, context.options.auth, session_cookie(context.options.auth, token));
  return response;
}

asio::awaitable<std::optional<Response>> refuse_wrong_password(Context& context,
                                                               const Request& request, Email name,
                                                               std::string hash, Credentials typed,
                                                               std::string field) {
  const auto tried = std::make_shared<SignInTry>(
      SignInTry{context.sign_in_guard, name.text, request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return too_many_requests(*tried->pause_s);
  const auto passwords = passwords_of(typed);
  for (const auto& password : passwords) {
    auto verifying = verify_password(context.market, tried, password, hash);
    const auto verified = co_await std::move(verifying);
    if (!verified) co_return problem(verified.error());
    if (tried->pause_s) co_return too_many_requests(*tried->pause_s);
    if (*verified) co_return std::nullopt;
  }
  Complaints complaints;
  complaints.push_back({code::invalid_credentials, "The password is wrong", std::move(field)});
  co_return problem(std::move(complaints));
}

void add_user_routes(Routes& routes) {
  routes.on("POST", "/api/users/signup", sign_up, claims_key)
      .on("POST", "/api/users/signin", sign_in, harmless_repeats)
      .on("POST", "/api/users/signout", sign_out, harmless_repeats)
      .on("GET", "/api/users/currentuser", get_current_user);
}

}  // namespace usher::http
