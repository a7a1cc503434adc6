// The fields of requests about organisations.
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/front/text.hpp"
#include "http/organisations/access.hpp"

namespace usher::http {

Validated<std::string> read_name(const JsonValue& body, const std::string& field) {
  const Phrase subject = field == "label" ? phrase("The label") : phrase("The name");
  const auto refused = [&](const Phrase& cause) {
    return std::unexpected{Complaints{
        complaint_of(code::invalid_organisation, phrase("{0} {1}", subject, cause), field)}};
  };
  const auto given = body.as_text(field);
  if (!given) return refused(phrase("must be text"));
  const std::string_view text = without_blanks(*given);
  if (count_code_points(text) > organisation_name_length_max)
    return refused(phrase("must be at most {0} characters", organisation_name_length_max));
  const auto found = fault_of_line(text);
  if (text.empty() || (found && found->fault == TextFault::nothing_visible))
    return refused(phrase("is required"));
  if (found) return refused(phrase("must not contain {0}", code_point_name(found->character)));
  return normal_form(text);
}

Validated<MemberRole> read_role(const JsonValue& body) {
  for (const MemberRole role : {MemberRole::owner, MemberRole::manager, MemberRole::editor,
                                MemberRole::box_office, MemberRole::door})
    if (body.as_text("role") == name_of(role)) return role;
  return std::unexpected{Complaints{
      complaint_of(code::invalid_organisation,
                   phrase("The role must be owner, manager, editor, box_office or door"), "role")}};
}

}  // namespace usher::http
