#include "http/core/problem.hpp"

#include <format>
#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/decline.hpp"
#include "actors/market/domain/shows/time_faults.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/json_views.hpp"
#include "service/refusals.hpp"

namespace usher::http {
namespace {

// Empty if no field of the request is at fault.
std::string_view field_at_fault(const RejectionRow& row, std::string_view message_id) {
  if (row.rejection != Rejection::invalid_show) return row.options.field;
  static const std::pair<Phrase, std::string_view> fields[] = {
      {time_faults::end(), "endsAt"},          {time_faults::doors(), "doorsAt"},
      {time_faults::sale(), "saleOpensAt"},    {time_faults::sale_after_start(), "saleOpensAt"},
      {time_faults::past_start(), "startsAt"}, {time_faults::past_sale(), "saleClosesAt"}};
  for (const auto& [fault, field] : fields)
    if (fault.id() == message_id) return field;
  return "";
}

Response rejection_response(const RejectionRow& row, const Refusal& refusal) {
  // A detail without a phrase comes from the gateway. Readers of other languages then get the
  // sentence for the decline or the rejection.
  const Phrase told = message_of(refusal);
  Phrase message = told.empty() ? row.message : told;
  const bool is_marked = refusal.detail.starts_with(field_mark);
  const bool names_field = is_marked || row.rejection == Rejection::invalid_answer;
  const std::string english =
      refusal.detail.empty() || names_field ? message.english() : refusal.detail;
  ErrorCode error_code{row.code()};
  if (const auto why = decline::find(refusal.code);
      row.rejection == Rejection::payment_declined && !why.empty()) {
    error_code = ErrorCode{why};
    message = {};
  }
  auto response =
      response_of({row.status, error_code, english, row.options.retry_after_s}, refusal);
  Complaint& complaint = response.errors->complaints.front();
  complaint.field = field_at_fault(row, message.id());
  if (names_field) complaint.field = refusal.detail.substr(is_marked ? 1 : 0);
  complaint.phrase = std::move(message);
  return response;
}

// The client learns what stands there.
void name_version(Response& response, Version version) {
  response.errors->version = outside(version);
  response.header("ETag", std::format("\"{}\"", outside(version)));
}

}  // namespace

Response problem(const Refusal& refusal) {
  const auto* rejection = std::get_if<Rejection>(&refusal.why);
  if (!rejection && refusal.code == awaits_upgrade_code) {
    auto response = refused(refusal);
    response.errors->complaints = {
        complaint_of(code::unavailable,
                     phrase("This is not available until the operator has upgraded all nodes"))};
    return response;
  }
  if (!rejection) return refused(refusal);
  if (const RejectionRow* row = row_of(*rejection); row != nullptr && row->status != 0)
    return rejection_response(*row, refusal);
  auto response = refused(refusal);
  if (refusal.detail.starts_with(field_mark) && response.errors)
    response.errors->complaints.front().field = refusal.detail.substr(1);
  if (*rejection == Rejection::stale_version) name_version(response, refusal.version);
  return response;
}

Response ambiguous_version(Version version) {
  auto response =
      error_response(412, code::stale_version,
                     phrase("A restore may have reused this version number. Read the resource "
                            "again and send the value of its ETag header as If-Match"));
  name_version(response, version);
  return response;
}

Response exists_already(Version version) {
  auto response = error_response(412, phrase("The current version matches If-None-Match"));
  name_version(response, version);
  return response;
}

}  // namespace usher::http
