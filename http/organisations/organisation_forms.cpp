// The fields of requests about organisations.
#include "http/organisations/access.hpp"

namespace usher::http {
namespace organisation_forms {
namespace {

constexpr as::Line name{200};

}  // namespace
}  // namespace organisation_forms

const Form<std::string> organisation_name_form{
    code::invalid_organisation, {{"name", phrase("The name"), organisation_forms::name, itself}}};

const Form<std::string> key_label_form{
    code::invalid_organisation, {{"label", phrase("The label"), organisation_forms::name, itself}}};

const Form<MemberRole> role_form{
    code::invalid_organisation,
    {{"role",
      {},
      as::named({MemberRole::owner, MemberRole::manager, MemberRole::editor, MemberRole::box_office,
                 MemberRole::door},
                phrase("The role must be owner, manager, editor, box_office or door")),
      itself}}};

}  // namespace usher::http
