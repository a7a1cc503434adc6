#include "http/requests/organisation_request.hpp"

#include <array>

#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/error_codes.hpp"

namespace usher::http {

tl::expected<JsonBody, BodyError> organisation_body(const Request& request, BodyRules rules) {
  static constexpr std::array<std::string_view, 5> names = {"name", "label", "role", "email",
                                                            "token"};
  rules.names = names;
  return parse_body(request, rules);
}

Validated<std::string> read_name(const JsonBody& body, const std::string& field) {
  const auto refused = [&](const std::string& cause) {
    return tl::unexpected{
        Complaints{{code::invalid_organisation, "The " + field + ' ' + cause, field}}};
  };
  const auto given = body.text(field);
  if (!given) return refused("must be text");
  const std::string_view text = without_blanks(*given);
  if (count_code_points(text) > organisation_name_length_max)
    return refused("must be at most " + std::to_string(organisation_name_length_max) +
                   " characters");
  const auto found = fault_of_line(text);
  if (text.empty() || (found && found->fault == TextFault::nothing_visible))
    return refused("is required");
  if (found) return refused("must not contain " + code_point_name(found->character));
  return normal_form(text);
}

Validated<MemberRole> read_role(const JsonBody& body) {
  for (const MemberRole role : {MemberRole::owner, MemberRole::manager, MemberRole::editor,
                                MemberRole::box_office, MemberRole::door})
    if (body.text("role") == name_of(role)) return role;
  return tl::unexpected{
      Complaints{{code::invalid_organisation,
                  "The role must be owner, manager, editor, box_office or door", "role"}}};
}

}  // namespace usher::http
