#include "http/shows/imports/picture_import.hpp"

#include <format>
#include <sstream>
#include <utility>
#include <vector>

#include "http/shows/imports/confined_program.hpp"

namespace usher::http {
namespace picture_import {
namespace {

constexpr std::size_t mib = std::size_t{1024} * 1024;
constexpr ProgramLimits limits{.memory_bytes = 512 * mib, .file_bytes = 8 * mib, .seconds = 10};
// Of the longer side.
constexpr int large_pixels = 1'400, small_pixels = 640, logo_pixels = 320;

using File = std::expected<std::string, PictureFault>;

File run_vips(const std::vector<std::string>& command, std::string_view input) {
  // Vector code would be compiled at run time, which the service's unit forbids. A temporary file
  // would escape the memory limit.
  const std::vector<std::string> environment{"VIPS_BLOCK_UNTRUSTED=1", "VIPS_CONCURRENCY=1",
                                             "VIPS_NOVECTOR=1", "VIPS_DISC_THRESHOLD=1g"};
  return run_confined(command, environment, input, limits)
      .transform_error([](ProgramFailure failure) {
        if (failure == ProgramFailure::not_started) return PictureFault::no_converter;
        return failure == ProgramFailure::timed_out ? PictureFault::too_slow
                                                    : PictureFault::unreadable;
      });
}

struct Source {
  std::string_view bytes;
  bool has_profile = false;
};

// vipsheader decodes no pixel. Its first line is "4000x3000 uchar, ...", perhaps after a name and a
// colon, and each further line is a field.
std::expected<Source, PictureFault> examined(std::string_view upload) {
  const File header = run_vips({"vipsheader", "--all", "stdin"}, upload);
  if (!header) return std::unexpected{header.error()};
  const std::string summary = header->substr(0, header->find('\n'));
  std::istringstream words{summary.substr(summary.find(':') + 1)};
  std::uint32_t width = 0, height = 0;
  char times = 0;
  if (!(words >> width >> times >> height)) return std::unexpected{PictureFault::unreadable};
  if (std::uint64_t{width} * height > picture_megapixels_max * 1'000'000)
    return std::unexpected{PictureFault::too_many_pixels};
  return Source{upload, header->find("\nicc-profile-data:") != std::string::npos};
}

std::string jpeg(int quality) {
  return std::format(".jpg[strip,optimize_coding,interlace,background=255,Q={}]", quality);
}

File shrunk(const Source& picture, int pixels, const std::string& format) {
  std::vector<std::string> command{"vips",
                                   "thumbnail_source",
                                   "[descriptor=0]",
                                   format,
                                   std::to_string(pixels),
                                   "--size=down",
                                   "--fail-on=truncated",
                                   "--option-string=fail_on=truncated"};
  // Without a profile to start from, this conversion would darken the shadows.
  if (picture.has_profile) command.emplace_back("--export-profile=srgb");
  return run_vips(command, picture.bytes);
}

// A grainy picture loses size and quality until it fits.
File shrunk_to_fit(const Source& picture, int pixels) {
  File file = shrunk(picture, pixels, jpeg(80));
  while (file && file->size() > PictureFiles::file_bytes_max) {
    pixels = pixels * 3 / 4;
    file = shrunk({*file}, pixels, jpeg(65));
  }
  return file;
}

}  // namespace
}  // namespace picture_import

std::expected<void, PictureFault> check_picture(std::string_view upload) {
  if (upload.size() > picture_upload_mib_max * picture_import::mib)
    return std::unexpected{PictureFault::too_many_bytes};
  const bool is_webp =
      upload.size() >= 12 && upload.starts_with("RIFF") && upload.substr(8, 4) == "WEBP";
  if (is_webp || upload.starts_with("\xff\xd8\xff") || upload.starts_with("\x89PNG\r\n\x1a\n"))
    return {};
  return std::unexpected{PictureFault::unknown_format};
}

std::expected<PictureFiles, PictureFault> import_picture(std::string_view upload) {
  using namespace picture_import;
  const auto source = check_picture(upload).and_then([&] { return examined(upload); });
  if (!source) return std::unexpected{source.error()};
  File large = shrunk_to_fit(*source, large_pixels);
  if (!large) return std::unexpected{large.error()};
  File small = shrunk_to_fit({*large}, small_pixels);
  if (!small) return std::unexpected{small.error()};
  return PictureFiles{*std::move(large), *std::move(small)};
}

std::expected<std::string, PictureFault> import_logo(std::string_view upload) {
  using namespace picture_import;
  return check_picture(upload)
      .and_then([&] { return examined(upload); })
      .and_then(
          [](const Source& source) { return shrunk(source, logo_pixels, ".png[strip,palette]"); });
}

}  // namespace usher::http
