// Runs a fuzz target without libFuzzer: every file of the corpus folder, then seeded mutations of
// them. The same inputs on every machine; a broken property aborts, after the input was written to
// standard error in hex. So does an input that exceeds the CPU time limit.
#include <sys/time.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <random>
#include <string>
#include <vector>

#include "tests/fuzz/target.hpp"

namespace {

constexpr int mutations = 5'000;
constexpr std::size_t input_bytes_max = 4'096;
constexpr int large_inputs = 20;
constexpr std::size_t large_input_bytes = 256 * 1024;  // the default of limits.body_bytes_max

usher::fuzz::TestOneInput test_one_input = nullptr;
std::string current;

void show_input(int) {
  std::fprintf(stderr, "this input (hex) breaks a property: ");
  for (const char c : current) std::fprintf(stderr, "%02x", static_cast<unsigned char>(c));
  std::fputc('\n', stderr);
  std::signal(SIGABRT, SIG_DFL);
}

void exceed_time_limit(int) {
  std::fputs("one input exceeded the CPU time limit\n", stderr);
  std::abort();
}

// Repeats every two-byte UTF-8 character, which turns a few combining marks into long runs.
std::string with_long_runs(const std::string& text) {
  const auto starts_pair = [](char c) { return (c & 0xE0) == 0xC0; };
  const auto pairs = static_cast<std::size_t>(std::count_if(text.begin(), text.end(), starts_pair));
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (starts_pair(text[at]))
      for (auto n = large_input_bytes / 2 / pairs; n > 0; --n) out.append(text, at, 2);
    out += text[at];
  }
  return out;
}

void run(std::string input) {
  // CPU time, so that a loaded machine cannot trigger it.
  const itimerval limit{{0, 0}, {USHER_FUZZ_INPUT_SECONDS, 0}};
  ::setitimer(ITIMER_PROF, &limit, nullptr);
  current = std::move(input);
  test_one_input(reinterpret_cast<const std::uint8_t*>(current.data()), current.size());
}

std::vector<std::string> corpus_of(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.is_regular_file()) files.push_back(entry.path());
  std::sort(files.begin(), files.end());
  std::vector<std::string> all;
  for (const auto& file : files) {
    std::ifstream in{file, std::ios::binary};
    all.emplace_back(std::istreambuf_iterator<char>{in}, std::istreambuf_iterator<char>{});
  }
  return all;
}

class Mutator {
 public:
  explicit Mutator(const std::vector<std::string>& corpus) : corpus_(corpus) {}

  std::string next() {
    auto text = any();
    for (auto steps = 1 + below(4); steps > 0; --steps) mutate(text);
    text.resize(std::min(text.size(), input_bytes_max));
    return text;
  }

  // A corpus entry in which two short pieces are repeated up to the size of the largest body.
  std::string next_large() {
    auto text = any();
    auto at = text.size();
    for (int pieces = 0; pieces < 2 && at > 0; ++pieces) {
      at = below(at);
      const auto piece = text.substr(at, 1 + below(4));
      std::string repeated;
      while (repeated.size() < large_input_bytes / 2) repeated += piece;
      text.insert(at, repeated);
    }
    return text;
  }

 private:
  std::size_t below(std::size_t limit) { return dice_() % limit; }
  std::string any() { return corpus_[below(corpus_.size())]; }
  std::size_t place(const std::string& text) { return below(text.size() + 1); }

  void mutate(std::string& text) {
    const auto at = place(text);
    switch (below(6)) {
      case 0:  // a flipped bit
        if (at < text.size()) text[at] = static_cast<char>(text[at] ^ (1 << below(8)));
        break;
      case 1:
        text.insert(at, 1, static_cast<char>(below(256)));
        break;
      case 2:  // a piece is missing
        text.erase(at, 1 + below(8));
        break;
      case 3:  // a piece stands twice
        text.insert(at, text.substr(place(text), 1 + below(32)));
        break;
      case 4:  // the end is another's
        text = text.substr(0, at) + any().substr(0, 256);
        break;
      default:  // cut short
        text.resize(at);
    }
  }

  const std::vector<std::string>& corpus_;
  std::mt19937_64 dice_{1};
};

}  // namespace

int main(int argc, char** argv) {
  const bool runs_large = argc == 3 && std::string{argv[2]} == "--large";
  if (argc != 2 && !runs_large) return 2;
  const std::string name = std::filesystem::path{argv[1]}.filename();
  if (!usher::fuzz::targets().contains(name)) {
    std::fprintf(stderr, "no fuzz target is named after the folder %s\n", argv[1]);
    return 2;
  }
  test_one_input = usher::fuzz::targets().at(name);
  std::signal(SIGPROF, exceed_time_limit);
  std::signal(SIGABRT, show_input);
  const auto corpus = corpus_of(argv[1]);
  if (corpus.empty()) {
    std::fprintf(stderr, "no corpus in %s\n", argv[1]);
    return 2;
  }
  run("");
  for (const auto& input : corpus) run(input);
  Mutator mutator{corpus};
  for (int i = 0; i < mutations; ++i) run(mutator.next());
  if (runs_large) {
    for (const auto& input : corpus) run(with_long_runs(input));
    for (int i = 0; i < large_inputs; ++i) run(mutator.next_large());
  }
  std::printf("%zu inputs of the corpus and %d mutations\n", corpus.size(), mutations);
  return 0;
}
