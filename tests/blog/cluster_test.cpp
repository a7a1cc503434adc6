// Three processes of the blog as one blog. No line of it knows of the others: the runtime does.
#include <doctest/doctest.h>

#include <array>
#include <cstdlib>
#include <memory>

#include "tests/blog/support/blog_process.hpp"
#include "tests/support/kept_port.hpp"

namespace cluster_test {

using namespace usher::blog_test;
using usher::integration::eventually;
using usher::testing::KeptPort;

namespace {

constexpr std::array<std::size_t, 3> all_nodes = {0, 1, 2};
using Statuses = std::vector<std::string>;

class OneBlog {
 public:
  OneBlog() {
    ::setenv("JWT_KEY", "a key that all nodes have", 1);
    for (const auto node : all_nodes) start(node);
  }
  void start(std::size_t node) {
    std::string nodes;
    for (const KeptPort& port : links_) nodes += (nodes.empty() ? "" : ",") + port.address();
    processes_[node] = std::make_unique<Served>(
        data(node), Arguments{"--first-nodes", nodes, "--node", std::to_string(node + 1)});
  }
  // `usher cluster ...`, asked of that node: its exit status.
  [[nodiscard]] int tell(std::size_t node, Arguments words,
                         const std::string& bearer = token) const {
    words.insert(words.begin(), "cluster");
    words.insert(words.end(), {"--node", "127.0.0.1:" + std::to_string(processes_[node]->port())});
    return usher::integration::run_usher(words, {{"USHER_OPERATOR_TOKEN", bearer}}).status;
  }
  void kill(std::size_t node) { processes_[node] = nullptr; }
  Served& operator[](std::size_t node) { return *processes_[node]; }

  [[nodiscard]] std::filesystem::path data(std::size_t node) const {
    return folder_ / ("node-" + std::to_string(node + 1));
  }
  // Lists ask the leaders of all shards: then each takes part.
  [[nodiscard]] bool answers(std::size_t node) const {
    return eventually([&] { return processes_[node]->client().get("/posts").status == 200; });
  }
  [[nodiscard]] Statuses statuses(std::size_t node, const std::string& post) const {
    Statuses all;
    auto client = processes_[node]->client();
    const auto answer = client.get(comments_of(post));
    if (answer.status == 200)
      for (const auto& comment : answer.json()) all.push_back(comment.at("status"));
    return all;
  }

 private:
  const TempDir folder_;
  const std::array<KeptPort, 3> links_;
  std::array<std::unique_ptr<Served>, 3> processes_;
};

}  // namespace

TEST_CASE("posted on one node, commented on another, read on the third when the first is gone") {
  OneBlog blog;
  for (const auto node : all_nodes) REQUIRE(blog.answers(node));
  auto first = blog[0].client(), second = blog[1].client(), third = blog[2].client();
  // Of several posts some are led by the node that is killed.
  std::vector<std::string> posts;
  for (int i = 0; i < 6; ++i) posts.push_back(new_post(first, "Post " + std::to_string(i)));
  for (const auto& post : posts)
    CHECK(second.post(comments_of(post), {{"content", "an apple"}}).status == 201);

  blog.kill(0);
  REQUIRE(blog.answers(2));
  CHECK(third.get("/posts").json().size() == posts.size());
  for (const auto& post : posts) {
    CAPTURE(post);
    CHECK(third.post(comments_of(post), {{"content", "an orange"}}).status == 201);
    // Whoever leads the post now has it moderated, also what its former leader had not.
    CHECK(eventually([&] { return blog.statuses(1, post) == Statuses{"approved", "rejected"}; }));
  }

  blog.start(0);
  REQUIRE(blog.answers(0));
  for (const auto& post : posts) CHECK(blog.statuses(0, post) == Statuses{"approved", "rejected"});
  for (const auto node : all_nodes) CHECK(blog[node].terminate() == 0);
  for (const auto node : all_nodes) CHECK(run_blog("verify", blog.data(node)) == 0);
}

// Its log said `usher cluster replace 2`, and nobody answered that.
TEST_CASE("given a lost disk, then its operator replaces it; given two, he forces the last node") {
  OneBlog blog;
  for (const auto node : all_nodes) REQUIRE(blog.answers(node));
  auto first = blog[0].client();
  const std::string post = new_post(first, "Before the fire");
  blog.kill(1);
  std::filesystem::remove_all(blog.data(1));
  blog.start(1);
  CHECK(blog[1].client().get("/readyz").status == 503);
  CHECK(blog.tell(0, {"replace", "2"}, "a guess, and a long one") != 0);
  REQUIRE(eventually([&] { return blog.tell(0, {"replace", "2", "--wait", "1m"}) == 0; }));
  REQUIRE(eventually([&] { return blog[1].client().get("/readyz").status == 200; }));

  blog.kill(0), blog.kill(2);
  REQUIRE(eventually([&] { return blog.tell(1, {"force", "--accept-loss"}) == 0; }));
  blog.kill(1);
  blog.start(1);
  REQUIRE(blog.answers(1));
  CHECK(blog[1].client().post(comments_of(post), {{"content", "an apple"}}).status == 201);
}

TEST_CASE("a node of a cluster does not start alone, nor without a key or a place") {
  const TempDir folder;
  const KeptPort one, other;
  const std::string nodes = one.address() + "," + other.address();
  ::setenv("JWT_KEY", "", 1);
  CHECK(BlogProcess{{"serve", "--data", folder / "a", "--first-nodes", nodes, "--node", "1"}}
            .wait() == 1);
  ::setenv("JWT_KEY", "a key that all nodes have", 1);
  CHECK(BlogProcess{{"serve", "--data", folder / "b", "--first-nodes", nodes, "--node", "3"}}
            .wait() == 1);
}

}  // namespace cluster_test
