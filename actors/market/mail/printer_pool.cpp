#include "actors/market/mail/printer_pool.hpp"

#include <pthread.h>
#include <sys/resource.h>
#include <unistd.h>

#include <asio/post.hpp>
#include <utility>

#include "base/log/log.hpp"

namespace usher {

namespace {

// Empty on failure. An exception would end the process, because this runs on a pool's thread.
std::string rendered(const Printout& content) {
  try {
    const auto* document = std::get_if<PrintedDocument>(&content);
    return document ? document_pdf(*document)
                    : ticket_pdf(std::get<std::vector<PrintedTicket>>(content));
  } catch (const std::exception& error) {
    log::warn("a PDF could not be made", {{"why", error.what()}});
    return {};
  }
}

}  // namespace

void become_mail_thread(const char* name) {
  constexpr int niceness = 10;
  ::pthread_setname_np(::pthread_self(), name);
  ::setpriority(PRIO_PROCESS, static_cast<id_t>(::gettid()), niceness);
}

PrinterPool::PrinterPool(std::size_t workers, std::size_t queue_max, bool is_for_mail)
    : is_for_mail_(is_for_mail),
      waiting_({.at_once = workers, .queue_max = queue_max}),
      workers_(workers) {}

Task<std::string> PrinterPool::print(UserId user, Printout content) {
  return from_callback<std::string>([this, user = std::move(user), content = std::move(content)](
                                        Callback<std::string> done) mutable {
    queue(user, {std::move(content), std::move(done)});
  });
}

void PrinterPool::queue(const UserId& user, Job job) {
  if (is_stopping_) return job.done(failed_with(Failure::unavailable));
  std::unique_lock lock{mutex_};
  const auto refused = waiting_.push(user.text, std::move(job));
  lock.unlock();
  // A refusal leaves the number of waiting jobs as it was, and each of them has a task.
  if (refused) return refused->done(failed_with(Failure::overloaded));
  asio::post(workers_, [this] { print_next(); });
}

void PrinterPool::print_next() {
  if (is_for_mail_) become_mail_thread("mail-pdf");
  std::unique_lock lock{mutex_};
  const Job job = waiting_.next().value();
  lock.unlock();
  if (is_stopping_) return job.done(failed_with(Failure::unavailable));
  std::string pdf = rendered(job.content);
  if (pdf.empty()) return job.done(failed_with(Failure::unavailable));
  job.done(std::move(pdf));
}

void PrinterPool::stop() {
  is_stopping_ = true;
  workers_.join();
}

}  // namespace usher
