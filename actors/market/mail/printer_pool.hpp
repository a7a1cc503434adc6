// Renders PDFs. Users take turns, so a small download waits for at most one PDF of each other user.
#pragma once

#include <asio/thread_pool.hpp>
#include <atomic>
#include <mutex>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/mail/printing/document_pdf.hpp"
#include "actors/runtime/scheduling/fair_queue.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// Names the calling thread, and lowers its priority so that sales get the processor first.
void become_mail_thread(const char* name);

class PrinterPool {
 public:
  // The threads of a pool that `is_for_mail` yield the processor to requests.
  PrinterPool(std::size_t workers, std::size_t queue_max, bool is_for_mail = false);

  // Any thread. If the queue is full, the newest job of the user with the most fails as overloaded.
  Task<std::string> print(UserId user, Printout content);
  // Fails the waiting jobs, and returns when the running ones have finished.
  void stop();

 private:
  struct Job {
    Printout content;
    Callback<std::string> done;
  };

  void queue(const UserId& user, Job job);
  void print_next();

  const bool is_for_mail_;
  std::mutex mutex_;  // guards waiting_
  FairQueue<Job> waiting_;
  std::atomic<bool> is_stopping_{false};
  asio::thread_pool workers_;
};

}  // namespace usher
