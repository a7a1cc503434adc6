// `usher payments reconcile`: starts a reconciliation on a running node and follows it.
#include <chrono>
#include <cstdio>
#include <format>
#include <nlohmann/json.hpp>
#include <thread>

#include "cli/commands.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

int print_reconciliation(const nlohmann::json& status) {
  Output out;
  const auto& differences = status.at("differences");
  for (const auto& each : differences) {
    const std::string order = each.value("orderId", "");
    out.print(each.value("kind", "") + (order.empty() ? "" : " order=" + order) + " payment=" +
              each.value("paymentId", "") + " gateway=" + each.value("gatewayId", "") + ": " +
              each.value("detail", "") + (each.value("repaired", false) ? " (repaired)\n" : "\n"));
  }
  out.print(std::format("Checked {} gateway payments and {} orders: {} {}.\n",
                        status.at("gatewayPayments").dump(), status.at("orders").dump(),
                        differences.size(),
                        differences.size() == 1 ? "difference" : "differences"));
  if (!status.value("comparedBalances", true))
    std::fputs("Balances were not compared: the key may not read balance transactions.\n", stderr);
  const bool is_pending = status.value("restorePending", false);
  if (const int waiting = status.value("awaitingConfirmation", 0); waiting > 0)
    out.print(
        std::format("The restore has lost {} {} that must be refunded or cancelled. Until then, "
                    "refunds and payouts wait.\nIf the original shop is stopped for good, run this "
                    "again with --original-stopped.\n",
                    waiting, waiting == 1 ? "payment" : "payments"));
  else if (is_pending)
    out.print("The restore is not finished, so refunds and payouts still wait. Run this again.\n");
  return out.finish(differences.empty() && !is_pending ? 0 : 1);
}

int follow_reconciliation(const std::string& node, bool is_original_stopped) {
  constexpr std::chrono::milliseconds poll_interval{500};
  std::string last_progress;
  for (bool start = true;; start = false) {
    const auto answer = ask_reconciliation(node, start, is_original_stopped);
    if (!answer) return fail(answer.error());
    const auto status = nlohmann::json::parse(*answer);
    const auto progress = "Read " + status.at("gatewayObjects").dump() + " gateway objects and " +
                          status.at("orders").dump() + " orders\n";
    if (progress != last_progress) std::fputs(progress.c_str(), stderr);
    last_progress = progress;
    const std::string state = status.at("state");
    if (state == "done") return print_reconciliation(status);
    if (state == "failed") return fail("reconciliation failed: " + status.value("error", ""));
    if (state != "running")
      return fail("the run was lost: the node restarted, or --node is a load balancer");
    std::this_thread::sleep_for(poll_interval);
  }
}

}  // namespace

int reconcile_payments(const std::string& node, bool is_original_stopped) {
  try {
    return follow_reconciliation(node, is_original_stopped);
  } catch (const nlohmann::json::exception&) {
    return fail(node + " did not answer with a reconciliation status");
  }
}

}  // namespace usher::cli
