// Issues the documents that orders are waiting for. Every step can be repeated, and several runs
// may overlap.
#pragma once

#include <cstddef>
#include <cstdint>

#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

// `history` is 0, or else names the journal's latest restore. Answers with the number of documents.
// A seller who cannot be served fails the run, but not before the others have had their turns.
Task<std::size_t> issue_documents(Invocation call, std::uint64_t history);

}  // namespace usher
