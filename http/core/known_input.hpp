// Refuses the query parameters and body fields that an operation does not have, because its handler
// would ignore them. The fields are those of its forms, and docs/openapi.yaml has the parameters.
#pragma once

#include <string_view>

#include "http/core/form.hpp"
#include "http/front/message.hpp"

namespace usher::http {

class KnownInput {
 public:
  // `pattern` is the router's. An operation that is not described takes anything, and so does the
  // body of an upload.
  KnownInput(std::string_view method, std::string_view pattern, FieldShape body, bool is_upload);

  // With the extra fields: the read-only ones of a resource that is sent back, and the `reason`
  // that an operator may add to any request, for the audit log.
  [[nodiscard]] const FieldShape& body() const { return body_; }
  [[nodiscard]] bool checks_body() const { return checks_body_; }

  // Empty if all names are known.
  [[nodiscard]] Complaints complaints_about(const Request& request, const Body& body,
                                            bool takes_reason) const;

 private:
  FieldShape query_;
  FieldShape body_;
  bool checks_query_ = false;
  bool checks_body_ = false;
};

}  // namespace usher::http
