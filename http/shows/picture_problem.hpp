// The answer to a picture that cannot be used.
#pragma once

#include "http/front/message.hpp"
#include "http/shows/imports/picture_import.hpp"

namespace usher::http {

[[nodiscard]] Response picture_problem(PictureFault fault);

}  // namespace usher::http
