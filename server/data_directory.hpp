// Whether the data directory is the one that was meant. An empty directory is where a new market
// starts, and also what is left of an old one when its disk is not mounted or somebody deleted it.
#pragma once

#include <filesystem>
#include <string>

namespace usher::cli {

// Why a node must not start there; empty if it may. Changes nothing. Refused is also a directory
// without a store that somebody else's files are in: the name is mistyped, and a store among them
// would be hard to tell apart again. `has_peers`: what it has lost comes from them, and from no
// backup.
[[nodiscard]] std::string why_not_to_serve(const std::filesystem::path& data, bool expects_store,
                                           bool has_peers);

// What lies beside a data directory and is called after it, as DATA.backups; also of "data/" and
// ".".
[[nodiscard]] std::filesystem::path beside(const std::filesystem::path& data, const char* ending);

[[nodiscard]] bool is_in(const std::filesystem::path& inner, const std::filesystem::path& outer);

// Whether `url` is an archive in a directory on the file system of `data`.
[[nodiscard]] bool archive_shares_disk(const std::string& url, const std::filesystem::path& data);

// Why this can't be a folder of backups, whoever's; empty: it can, if only by being made.
[[nodiscard]] std::string why_no_backups(const std::filesystem::path& backups);

// Why backups of `data` can't lie in `backups`; empty: they can. Inside the data they would be lost
// with it, and data inside the backups would be taken for one.
[[nodiscard]] std::string why_not_there(const std::filesystem::path& data,
                                        const std::filesystem::path& backups);

// Leaves the mark DATA.made beside the directory: a store was served from here. By it a later start
// knows that an empty directory is none. Where it can't be written the words say so: nothing is
// remembered then.
[[nodiscard]] std::string remember_store(const std::filesystem::path& data);
// Removes that mark. Returns the cause of a failure, or nothing.
[[nodiscard]] std::string forget_store(const std::filesystem::path& data);

}  // namespace usher::cli
