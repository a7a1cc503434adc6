#include "actors/runtime/routing/ask_frames.hpp"

#include <limits>
#include <utility>
#include <variant>

#include "actors/runtime/codec/forms.hpp"

namespace usher {

// Behind the number, and raised when the fields change: whoever does not know it says so.
static constexpr std::uint8_t form = 1;
static constexpr std::uint8_t form_with_trace = 2;  // of an ask; the trace is behind the rest
static constexpr std::uint8_t stamp_flag = 0x80;    // added to a form: a stamp follows it

struct RefusedForm {  // not in a nameless namespace: fields() is found by its own
  bool is_failure = false;
  std::uint64_t why = 0;  // of a failure: from 1 on
  Version version = 0;
  std::string detail;
  DurationMs retry_after_ms = 0;
  std::string code;
};
using AnswerForm = std::variant<Told, RefusedForm>;

static constexpr AskFrame::What last_of(AskFrame::What) { return AskFrame::What::replica_export; }

static auto fields(As<AskFrame> auto& x) {  // behind the number
  return std::tie(x.what, x.left_ms, x.to, x.body, x.if_version, x.is_duty, x.until);
}
static auto fields(As<Told> auto& x) { return std::tie(x.version, x.state); }
static auto fields(As<RefusedForm> auto& x) {
  return std::tie(x.is_failure, x.why, x.version, x.detail, x.retry_after_ms, x.code);
}

namespace {

constexpr std::uint64_t failures = static_cast<std::uint64_t>(Failure::unavailable) + 1;

void read(ByteReader& in, Trace& trace) {
  const auto id = in.text(), parent = in.text();
  if (!is_request_id(id) || !(parent.empty() || is_traceparent(parent))) return in.fail();
  trace = {RequestId{id}, Traceparent{parent}};
}

void put_form(ByteWriter& out, std::uint8_t its_form, std::int64_t stamp) {
  out.u8(stamp == 0 ? its_form : static_cast<std::uint8_t>(its_form | stamp_flag));
  if (stamp != 0) out.i64(stamp);
}

std::uint8_t get_form(ByteReader& in, std::int64_t& stamp) {
  constexpr std::int64_t stamp_max = std::int64_t{1} << 62;
  const std::uint8_t flagged = in.u8();
  if ((flagged & stamp_flag) == 0) return flagged;
  stamp = in.i64();
  if (stamp <= 0 || stamp > stamp_max) in.fail();
  return static_cast<std::uint8_t>(flagged ^ stamp_flag);
}

bool is_sound(const AskFrame& frame) {
  if (frame.number == 0 || frame.left_ms < 0 || frame.left_ms > ask_ms_max) return false;
  if (frame.what == AskFrame::What::ask) return true;
  if (frame.if_version || frame.is_duty || frame.until) return false;
  if (frame.what == AskFrame::What::get) return frame.body.empty();
  return frame.what == AskFrame::What::question ? slot_in(frame.to).has_value() : frame.to.empty();
}

RefusedForm form_of(const Refusal& refusal) {
  const auto* failure = std::get_if<Failure>(&refusal.why);
  const auto why = failure ? static_cast<std::uint64_t>(*failure) + 1
                           : static_cast<std::uint64_t>(std::get<Rejection>(refusal.why));
  return {failure != nullptr,     why,         refusal.version, refusal.detail,
          refusal.retry_after_ms, refusal.code};
}

std::optional<Refusal> refusal_of(RefusedForm form) {
  const auto why_max =
      form.is_failure ? failures : std::uint64_t{std::numeric_limits<std::uint16_t>::max()};
  if (form.why == 0 || form.why > why_max || form.retry_after_ms < 0) return std::nullopt;
  Refusal refusal{static_cast<Rejection>(form.why), form.version, std::move(form.detail),
                  form.retry_after_ms, std::move(form.code)};
  if (form.is_failure) refusal.why = static_cast<Failure>(form.why - 1);
  return refusal;
}

}  // namespace

std::string encode(const AskFrame& frame) {
  const auto& [id, parent] = frame.trace;
  ByteWriter out;
  put_form(out.u64(frame.number), id.empty() ? form : form_with_trace, frame.stamp);
  put(out, frame);
  if (!id.empty()) out.text(id.view()).text(parent.view());
  return out.take();
}

std::optional<AskFrame> parse_ask(std::string_view bytes) {
  ByteReader in{bytes};
  AskFrame frame;
  frame.number = in.u64();
  const std::uint8_t its_form = get_form(in, frame.stamp);
  if (its_form != form && its_form != form_with_trace) return std::nullopt;
  get(in, frame);
  if (its_form == form_with_trace) read(in, frame.trace);
  if (!in.done() || !is_sound(frame)) return std::nullopt;
  return frame;
}

std::uint64_t number_of_ask(std::string_view bytes) { return ByteReader{bytes}.u64(); }

std::string encode(const AnswerFrame& frame) {
  const auto& answer = frame.answer;
  ByteWriter out;
  put_form(out.u64(frame.number), form, frame.stamp);
  put(out, answer ? AnswerForm{*answer} : AnswerForm{form_of(answer.error())});
  return out.take();
}

std::optional<AnswerFrame> parse_answer(std::string_view bytes) {
  ByteReader in{bytes};
  const std::uint64_t number = in.u64();
  std::int64_t stamp = 0;
  if (number == 0 || get_form(in, stamp) != form) return std::nullopt;
  AnswerForm found;
  get(in, found);
  if (!in.done()) return std::nullopt;
  if (auto* told = std::get_if<Told>(&found)) return AnswerFrame{number, std::move(*told), stamp};
  auto refusal = refusal_of(std::get<RefusedForm>(std::move(found)));
  if (!refusal) return std::nullopt;
  return AnswerFrame{number, std::unexpected(*std::move(refusal)), stamp};
}

std::string name_of_slot(Slot slot) { return ByteWriter{}.u16(slot).take(); }

std::optional<Slot> slot_in(std::string_view name) {
  ByteReader in{name};
  const Slot slot = in.u16();
  return in.done() ? std::optional{slot} : std::nullopt;
}

}  // namespace usher
