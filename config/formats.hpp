// What a text setting may look like. Each `is_` answers whether the text has the form in its name.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace usher {

// "127.0.0.1:3000", "localhost:3000", "[::1]:3000"; the port from 0 to 65535.
[[nodiscard]] bool is_host_port(std::string_view text);
// "10.0.0.1", "10.0.0.0/8", "::1", "fd00::/8".
[[nodiscard]] bool is_address_or_network(std::string_view text);
// No control characters; may be empty.
[[nodiscard]] bool is_one_line(std::string_view text);
[[nodiscard]] bool is_cookie_name(std::string_view text);
// Three lower-case letters.
[[nodiscard]] bool is_currency(std::string_view text);
// Two lower-case letters.
[[nodiscard]] bool is_country(std::string_view text);
// http:// or https://, a host, an optional port, nothing behind it.
[[nodiscard]] bool is_base_url(std::string_view text);
// The same as browsers send it in Origin: without the port that goes without saying.
[[nodiscard]] bool is_origin(std::string_view text);
// A base URL, optionally with a final slash; or empty.
[[nodiscard]] bool is_public_url(std::string_view text);
// smtp:// or smtps://, a host and an optional port; or empty.
[[nodiscard]] bool is_smtp_url(std::string_view text);
// A bare ASCII address, without a display name.
[[nodiscard]] bool is_mail_sender(std::string_view text);
// The same, or empty.
[[nodiscard]] bool is_reply_address(std::string_view text);
// A host and a port that is not 0.
[[nodiscard]] bool is_peer_address(std::string_view text);
[[nodiscard]] bool is_peer_address_or_empty(std::string_view text);
// Small letters, digits and "-".
[[nodiscard]] bool is_cluster_name(std::string_view text);
// Stripe's pk_..., or empty.
[[nodiscard]] bool is_publishable_key(std::string_view text);
// Only its scheme. The server checks the rest, together with the credentials.
[[nodiscard]] bool is_archive_url(std::string_view text);

[[nodiscard]] std::vector<std::string> payment_methods(std::string_view text);
[[nodiscard]] bool is_payment_methods(std::string_view text);

}  // namespace usher
