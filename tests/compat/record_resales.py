"""Records `resales`, a shop with payouts in which release 0.3.0 resold three tickets.

One resale is sound, one was refunded, and one was made during a dispute.

Usage: record_resales.py USHER FOLDER
"""
import json
import sys
import tempfile
import time
from pathlib import Path

from former import program_of
from market import serve_fixture
from market_data import FLOOR, MarketData, places
from program import pack


def fill(data: MarketData) -> None:
    for user in ("seller", "buyer", "second"):
        data.sign_up(user)
        data.do(user, "POST /seller/onboarding",
                {"returnUrl": f"http://127.0.0.1:{data.node.port}/sales"})
    data.show("general", categories=[FLOOR | {"price": 100}])
    for name, card in [("sound", "visa"), ("refunded", "visa"), ("disputed", "createDispute")]:
        data.buy(name, places("general"), card=card)
        data.do("buyer", f"POST /tickets/$ticket_{name}/resale", {"price": 60})
        data.buy(f"{name}_resale", {"ticketId": f"$ticket_{name}"}, "second")
        data.wait_for("buyer", f"GET /orders/$order_{name}/payment", '"resold"')
    data.refund("refunded_resale", {}, "operator")  # the seat goes back to the seller


def record_resales(binary: Path, out: Path) -> None:
    with tempfile.TemporaryDirectory() as folder:
        with serve_fixture(program_of(binary, Path(folder)), "payouts") as nodes:
            data = MarketData(nodes[0])
            fill(data)
            data.sent_mail(Path(folder))
        pack(out / "resales.tar.xz", Path(folder), ["data"])
    facts = {"time": int(time.time()), "names": data.names, "callers": data.callers}
    (out / "resales.json").write_text(json.dumps(facts, indent=1) + "\n")


if __name__ == "__main__":
    record_resales(Path(sys.argv[1]).resolve(), Path(sys.argv[2]))
