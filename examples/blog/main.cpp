// usher-blog: the composition root of the blog. Journal -> actors -> HTTP, then wait for a signal,
// then the other way. And what is done to a data directory while nobody serves it.
#include <CLI/CLI.hpp>
#include <cstdlib>
#include <format>
#include <random>

#include "examples/blog/routes.hpp"
#include "http/front/static_files.hpp"
#include "service/cluster_routes.hpp"
#include "service/offline.hpp"
#include "service/serving.hpp"

namespace usher {
namespace {

struct Arguments {
  std::string data, page = USHER_BLOG_PAGE, moderation = "on";
  std::string listen = "127.0.0.1:4005";  // this machine, unless told otherwise
  ClusterOptions cluster;
};

int serve(const Arguments& arguments) {
  constexpr DurationMs stop_ms_max = 10'000;
  Signals signals{stop_ms_max};  // before there are threads
  log::start("info", log::Format::text);
  const auto listen = http::listen_address(arguments.listen);
  if (!listen) return fail(listen.error());
  const WallClock clock;
  const RuntimeOptions options;
  const auto data = open_data<Blog>(arguments.data, clock, options.shard_count);
  if (!data) return fail(data.error());
  ClusterOptions in_cluster = arguments.cluster;
  in_cluster.supports_partial = true;  // every read is a query
  in_cluster.is_over = [&signals](auto pause) {
    return signals.wait(pause) == Signals::Event::stop;
  };
  const auto place =
      take_place<Blog>(in_cluster, options.scheduler_threads, arguments.data, *data->journal);
  if (!place && signals.stop_requested()) return 0;
  if (!place) return fail(place.error());

  std::shared_ptr<http::EventStreams> streams;  // made when the door is there to replay from
  const auto id_seed = (std::uint64_t{std::random_device{}()} << 32) | std::random_device{}();
  BlogNode node{place->system(),
                clock,
                *data->journal,
                options,
                arguments.moderation == "on",
                id_seed,
                [&](const std::vector<FeedRecord>& records) {
                  node.tail().pass_local(records, [&] { publish(*streams, records); });
                },
                *place};
  ClusterFeed feed{node.tail(), [&place] { return place->cluster ? place->cluster->history() : 0; },
                   feed_format()};
  streams = live_stream(node.door(), feed);

  const char* token = std::getenv("USHER_OPERATOR_TOKEN");
  const std::shared_ptr<BlogService> blog{new BlogService{node, feed, token ? token : ""}};
  http::Router router;
  add_operator_routes(router, *place, node.runtime(), blog->operator_token);
  http::OpenRoutes routes{router};
  add_blog_routes(routes, blog);
  if (const auto page = http::StaticFiles::load({.folder = arguments.page}))
    routes.otherwise(http::static_files(*page, {}));
  else
    log::warn("serving without the page", {{"why", page.error()}});
  http::FrontOptions front_options;
  front_options.listen = {*listen};
  front_options.framing.body_bytes_max = blog->limits.body_bytes_max;
  front_options.on_refusal = http::open_refusal;
  http::Front front{front_options, std::move(router), streams};
  return serve_to_the_end(signals, *data, *place, node, front);
}

int verify(const Arguments& arguments) {
  return verify_directory<Blog>(
      arguments.data, {}, [](const auto& report, const Blog::Tally& counts) {
        return text_of(report, counts,
                       std::format("{} posts, {} comments ({} pending)", counts.posts,
                                   counts.comments, counts.pending));
      });
}

}  // namespace
}  // namespace usher

int main(int argc, char** argv) {
  using namespace usher;
  keep_standard_places();
  CLI::App app{"A blog of actors: posts, comments, moderation."};
  app.require_subcommand(1);
  Arguments arguments;
  int status = 0;
  const auto command = [&](const char* name, const char* what, int (*run)(const Arguments&)) {
    auto* added = app.add_subcommand(name, what);
    added->add_option("--data", arguments.data, "the data directory")->required();
    added->callback([&status, &arguments, run] { status = run(arguments); });
    return added;
  };
  auto* serving =
      command("serve", "serve the blog; USHER_OPERATOR_TOKEN is the operator's token", serve);
  serving->add_option("--listen", arguments.listen, "HOST:PORT")->capture_default_str();
  serving->add_option("--page", arguments.page, "the folder of the page")->capture_default_str();
  serving->add_option("--moderation", arguments.moderation, "on or off; PUT /moderation switches")
      ->check(CLI::IsMember({"on", "off"}))
      ->capture_default_str();
  add_cluster_options(*serving, arguments.cluster);
  command("forget", "throw the query side away; `serve` makes it again",
          [](const Arguments& of) { return forget_directory<Blog>(of.data); });
  command("rebuild", "make all that follows from the events again",
          [](const Arguments& of) { return rebuild_directory<Blog>(of.data); });
  command("verify", "check every record, and that replaying them gives what is stored", verify);
  CLI11_PARSE(app, argc, argv);
  log::stop();
  return status;
}
