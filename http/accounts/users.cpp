// Accounts and sessions: /api/users.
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
#include "base/byte_order_mark.hpp"
#include "http/accounts/access.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/form.hpp"
#include "http/core/idempotency.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/core/sessions.hpp"
#include "http/core/validation.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/page/page_view.hpp"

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
Task<bool> verify_password(Market& market, std::shared_ptr<SignInTry> sign_in, std::string password,
                           std::optional<std::string> hash) {
  const bool exists = hash.has_value();
  std::function<bool()> is_wanted = [sign_in] { return sign_in->may_go_on(); };
  const bool fits = co_await market.passwords.verify_password(
      client_key(sign_in->client), std::move(password), std::move(hash).value_or(std::string{}),
      std::move(is_wanted));
  // This is no RouteTask, so that the worker counts the result before it looks at the next one.
  const bool is_right = fits && exists;
  if (is_right)
    sign_in->guard->succeeded(sign_in->address, sign_in->client);
  else
    sign_in->fail();
  co_return is_right;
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
RouteTask<std::optional<Account::State>> known_account(Context& context, std::vector<Email> names) {
  for (const auto& name : names) {
    const auto known = co_await attempt(account_named(context, name));
    if (known) co_return std::optional{known->state};
    if (!is(known.error(), Rejection::not_found)) co_return std::unexpected{problem(known.error())};
  }
  co_return std::optional<Account::State>{};
}

// An earlier request under the same key has made the account. Whoever knows its password, too, gets
// the first answer; it is guessed at as slowly as anywhere.
Reply sign_up_again(Context& context, const Request& request, Credentials credentials,
                    Account::State account) {
  const auto tried =
      std::make_shared<SignInTry>(SignInTry{context.sign_in_guard, credentials.account.text,
                                            request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return too_many_requests(*tried->pause_s);
  const auto verified =
      co_await verify_password(context.market, tried, credentials.password, account.password_hash);
  if (tried->pause_s) co_return too_many_requests(*tried->pause_s);
  if (!verified) co_return problem(Refusal{rejections::key_reused, 0, {}});
  // No repeat comes late enough to meet a second factor, so this is no way to enter its code.
  if (account.second_factor) co_return problem(rejected_as(Rejection::email_in_use).error());
  co_return begin_session(context, 201, account);
}

// A claim is never erased, so it keeps only a keyed hash of the address, and nothing of the body.
MadeOnce sign_up_once(const Context& context, const std::optional<std::string>& key,
                      const Email& address) {
  const std::string hash =
      hmac_of(without_bom(context.options.auth.key), "sign-up " + address.text);
  return once_of(key, /*user=*/{}, "POST /api/users/signup", {hash}, context.deadline());
}

// POST /api/users/signup {email, password}  ->  201 | 400 | 422 | 429 | 503
Reply sign_up(Context& context, const Request& request, const Body& body) {
  Market& market = context.market;
  const auto credentials = co_await sign_up_form.read(body);
  const auto key = co_await key_where(context.options.keys_on_every_write, request,
                                      context.options.idempotency_key_length_max);
  const Refusal in_use{Rejection::email_in_use, 0, {}};

  // A taken address is refused before it costs a hash. The aggregate decides when two are as fast;
  // nobody makes an account under a former name any more.
  auto known = co_await known_account(context, names_of(credentials));
  if (known && !key) co_return problem(in_use);

  // Accounts have ids of the same form as everything else, in the slot of their stream.
  const auto drawn = market.ids.new_order_id(slot_of_text(credentials.account.text));
  const MadeOnce once = sign_up_once(context, key, credentials.account);
  const auto claim = co_await usher::claim(market, once, drawn.bytes());
  const UserId user{OrderId{claim.id}.hex()};

  if (!known) {
    const auto hash =
        co_await market.passwords.hash_password(client_key(request.client), credentials.password);
    Account::SignUp wanted{user, credentials.email, hash};
    if (const Language language = language_of(request); !language.tag().empty())
      wanted.language = language.tag();
    const auto account =
        co_await attempt(open_account(context.call_by({}), credentials.account, wanted));
    if (account) {
      context.sign_in_guard->succeeded(credentials.account.text, request.client);
      co_return begin_session(context, 201, *account->state);
    }
    if (!key || !is(account.error(), Rejection::email_in_use)) co_return problem(account.error());
    known = co_await known_account(context, names_of(credentials));
  }
  if (!known || known->user != user) co_return problem(in_use);
  co_return co_await sign_up_again(context, request, credentials, *std::move(known));
}

// The one account that a sign-in is for. Release 0.1.0 kept non-ASCII spellings of an address
// apart, so an account stored under the typed spelling takes precedence over the normalized name.
RouteTask<Email> sign_in_name(Context& context, const Credentials& credentials) {
  if (credentials.former_account == credentials.account) co_return credentials.account;
  const auto former = co_await attempt(account_named(context, credentials.former_account));
  if (former) co_return credentials.former_account;
  if (is(former.error(), Rejection::not_found)) co_return credentials.account;
  co_return std::unexpected{problem(former.error())};
}

// Staff share a network with their visitors, so an account that has signed in from there has an
// allowance of its own when the network's is used up.
std::optional<Response> past_sign_in_limit(Context& context, const Request& request) {
  RateLimiter& sign_ins = context.allowances[Allowance::sign_ins];
  auto wait_s = sign_ins.refuse(request.client, context.market.now());
  if (!wait_s) return std::nullopt;
  const auto typed = sign_in_form.read(json_body(context, request).value_or(Body{}));
  if (typed && context.sign_in_guard->knows(typed->account.text, request.client))
    wait_s = sign_ins.refuse("account " + typed->account.text, context.market.now());
  if (!wait_s) return std::nullopt;
  return too_many_requests(*wait_s);
}

// POST /api/users/signin {email, password, secondFactor?}  ->  200 | 400 | 403 | 429 | 503
Reply sign_in(Context& context, const Request& request, const Body& body) {
  Market& market = context.market;
  const auto credentials = co_await sign_in_form.read(body);

  const auto name = co_await sign_in_name(context, credentials);

  // How many hashes are made follows from what was typed, whatever accounts there are: the time
  // tells nobody which addresses are known. Against an empty hash it takes as long.
  const auto passwords = passwords_of(credentials);
  const auto tried = std::make_shared<SignInTry>(
      SignInTry{context.sign_in_guard, name.text, request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return too_many_requests(*tried->pause_s);
  const auto account = co_await attempt(account_named(context, name));
  if (!account && !is(account.error(), Rejection::not_found)) co_return problem(account.error());
  for (const auto& password : passwords) {
    auto hash = account ? std::optional{account->state.password_hash} : std::nullopt;
    const auto verified = co_await verify_password(market, tried, password, std::move(hash));
    if (tried->pause_s) co_return too_many_requests(*tried->pause_s);
    if (!verified) continue;
    co_await require_code(context, body, *account);
    if (account->state.confirmed) context.allowances[Allowance::sign_ins].give_back(request.client);
    // Nobody waits for this, because the next sign-in tries again.
    if (const Language language = language_of(request);
        !account->state.language && !language.tag().empty())
      market.accounts.ask(account->id, Account::SetLanguage{language.tag()}, context.ask_options())
          .start([](const auto&) {});
    co_return begin_session(context, 200, account->state);
  }
  co_return error_response(400, code::invalid_credentials, phrase("Invalid credentials"));
}

// POST /api/users/signout  ->  200 | 503
// Ends all sessions of the account. When that could not be recorded the cookie stays, too: a client
// that lost it could not try again.
Reply sign_out(Context& context, const Request&, std::optional<Session>& session) {
  if (session) co_await end_sessions(context, *std::move(session));
  auto response = json_response(200, "{}");
  set_cookie(response, context.options.auth, clearing_cookie(context.options.auth));
  co_return response;
}

// GET /api/users/currentuser  ->  200 | 503
Reply get_current_user(Context&, const Request&, const std::optional<Session>& session) {
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object();
                           json.key("currentUser").raw(current_user_json(session));
                           json.end_object();
                         }));
}

}  // namespace

Response account_blocked() {
  return error_response(403, code::account_blocked,
                        phrase("This account is blocked. Contact the operator of the shop"));
}

Response begin_session(const Context& context, int status, const Account::State& account) {
  if (account.blocked) return account_blocked();
  auto body = json_of([&](JsonWriter& json) {
    json.begin_object().field("email", account.email).field("id", account.user.text).end_object();
  });
  auto response = json_response(status, std::move(body));
  set_session_cookie(context, response, account, context.market.now());
  return response;
}

void set_session_cookie(const Context& context, Response& response, const Account::State& account,
                        TimeMs issued_at) {
  Session session{account.user, account.email, std::nullopt};
  session.version = account.session_version;
  session.is_confirmed = account.confirmed;
  const auto token = issue_token(context.options.auth, session, issued_at);
  set_cookie(response, context.options.auth, session_cookie(context.options.auth, token));
}

RouteTask<> refuse_wrong_password(Context& context, const Request& request, Email name,
                                  std::string hash, Credentials typed, std::string field) {
  const auto tried = std::make_shared<SignInTry>(
      SignInTry{context.sign_in_guard, name.text, request.client, context.services.steady_now_ms});
  if (!tried->may_go_on()) co_return std::unexpected{too_many_requests(*tried->pause_s)};
  const auto passwords = passwords_of(typed);
  for (const auto& password : passwords) {
    const auto verified = co_await verify_password(context.market, tried, password, hash);
    if (tried->pause_s) co_return std::unexpected{too_many_requests(*tried->pause_s)};
    if (verified) co_return {};
  }
  Complaints complaints;
  complaints.push_back(
      complaint_of(code::invalid_credentials, phrase("The password is wrong"), std::move(field)));
  co_return std::unexpected{problem(std::move(complaints))};
}

void add_user_routes(Routes& routes) {
  routes
      .on("POST", "/api/users/signup", takes(sign_up_form, second_factor_form),
          {sign_up, sign_up_limit, json_body}, claims_key)
      .on("POST", "/api/users/signin", takes(sign_in_form, second_factor_form),
          {sign_in, Guard{past_sign_in_limit}, json_body}, harmless_repeats)
      .on("POST", "/api/users/signout", {sign_out, current_session}, harmless_repeats)
      .on("GET", "/api/users/currentuser", {get_current_user, current_session});
}

}  // namespace usher::http
