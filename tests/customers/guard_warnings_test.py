"""With --production, the log names each guard that is off."""
import re
import unittest

from shop_case import ROOT, ShopCase

GUARDS = {"accounts.sellers_need_approval": "false",
          "orders.unpaid_places_max": "1000000", "orders.repeated_holds_max": "0",
          "shows.per_account_max": "0", "tickets.transfer_needs_confirmation": "false",
          "rate.count_by_proof": "false", "accounts.refuse_common_passwords": "false",
          "accounts.invitation_needs_address": "false", "accounts.recent_sign_in": "0s",
          "accounts.unapproved_invitations_max": "0", "accounts.unapproved_bytes_max": "0"}
PRODUCTION = ("--production", "--config", str(ROOT / "config/production.toml"))


class GuardWarnings(ShopCase):
    def warnings(self, settings, *arguments):
        self.program.environment["STRIPE_KEY"] = "sk_live_fixtures"
        self.settings = {"journal.shard_count": "4",
                         "payments.stripe_base_url": f"https://127.0.0.1:{self.server.port}"}
        self.start(settings, *arguments)
        return sorted(re.findall(r"(\w+\.\w+) is off", self.node.log()))

    def test_the_production_file_turns_every_guard_on(self):
        self.assertEqual(self.warnings({}, *PRODUCTION), [])

    def test_each_guard_that_is_off_is_named_once(self):
        self.assertEqual(self.warnings(GUARDS, *PRODUCTION), sorted(GUARDS))

    def test_without_the_flag_there_is_no_warning(self):
        self.assertEqual(self.warnings(GUARDS), [])


if __name__ == "__main__":
    unittest.main()
