"""A live shop that is told only the facts of its deployment, in front of a stub of Stripe."""
import os
import ssl
import subprocess
import tempfile
from pathlib import Path

from fair_shop import FairShop
from mail_server import MailServer
from program import Program
from stripe_stub import serve_stripe

KEYS = {"JWT_KEY": "the session key of the live shop with 32 bytes or more",
        "USHER_DATA_KEY": "the data key of the live shop with 32 bytes or more",
        "STRIPE_KEY": "sk_live_of_the_shop", "STRIPE_WEBHOOK_SECRET": "whsec_of_the_shop"}


class LiveShop(FairShop):
    arguments = ()

    @classmethod
    def setUpClass(cls):
        folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        subprocess.run("openssl req -x509 -newkey ed25519 -nodes -keyout key -out cert -subj "
                       "/CN=stripe -addext subjectAltName=IP:127.0.0.1".split(),
                       cwd=folder, check=True, capture_output=True)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(folder / "cert", folder / "key")
        cls.stripe = cls.enterClassContext(serve_stripe(tls))
        cls.stripe.is_decisive = True
        cls.mail_server = MailServer()
        cls.addClassCleanup(cls.mail_server.close)
        cls.program = Program(Path(os.environ["USHER_BIN"]).resolve(), folder, dict(KEYS))
        stripe_url = cls.stripe.settings["payments.stripe_base_url"]
        cls.to_stripe = {"payments.stripe_base_url": stripe_url,
                         "payments.stripe_ca_file": str(folder / "cert")}
        cls.settings = cls.to_stripe | {
            "server.public_url": "https://tickets.example", "server.trusted_proxies": "127.0.0.1",
            "mail.smtp_url": f"smtp://127.0.0.1:{cls.mail_server.port}",
            "mail.from": "tickets@tickets.example", "archive.url": f"file://{folder}/archive",
            "payments.currency": "eur", "payments.stripe_publishable_key": "pk_live_of_the_shop"}
        cls.addClassCleanup(cls.program.run, "verify", cls.data)
        cls.start()
