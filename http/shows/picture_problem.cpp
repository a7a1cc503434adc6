// The answer to a picture that cannot be used.
#include "http/core/error_codes.hpp"
#include "http/front/errors.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {

Response picture_problem(PictureFault fault) {
  switch (fault) {
    case PictureFault::too_many_bytes:
      return error_response(413, code::picture_too_large,
                            phrase("A picture can have at most {0} MiB", picture_upload_mib_max));
    case PictureFault::too_many_pixels:
      return error_response(
          413, code::picture_too_large,
          phrase("A picture can have at most {0} megapixels", picture_megapixels_max));
    case PictureFault::too_slow:
      return error_response(413, code::picture_too_large,
                            phrase("The picture took too long to convert. Send a smaller one"));
    case PictureFault::unknown_format:
      return error_response(415, code::invalid_picture,
                            phrase("Send a JPEG, PNG or WebP file as the body"));
    case PictureFault::unreadable:
      return error_response(400, code::invalid_picture,
                            phrase("The picture is damaged or incomplete, or needs too much "
                                   "memory. Save it again as a JPEG file"));
    case PictureFault::no_converter:
      break;
  }
  return error_response(
      501, code::pictures_unavailable,
      phrase("This node cannot run vips. Its operator must install libvips-tools"));
}

}  // namespace usher::http
