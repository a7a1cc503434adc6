// The service manager that has started this process, such as systemd, if it wants to hear of it
// (sd_notify(3)).
#pragma once

#include <cstdint>
#include <string_view>

namespace usher {

// `news`: as it is written there. Without a service manager nothing happens.
void tell_service_manager(std::string_view news);

// That this process has started. Until then `systemctl start` waits, and `systemctl reload` sends
// no SIGHUP, which ends whoever does not wait for signals yet. May be said again.
inline void tell_ready() { tell_service_manager("READY=1"); }
// That it ends, and takes so long at most: else it would be killed by what its unit says.
void tell_stopping(std::int64_t time_ms_max);

}  // namespace usher
