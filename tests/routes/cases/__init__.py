"""A case for each operation of docs/openapi.yaml, named as its operationId in snake case.

A case prepares what it needs, and returns the largest valid request as a Call. It may run many
times against one shop, so a write must not use up anything that cases share.
"""
import re

from . import (accounts, admission, baskets, cluster, events, ledger, listings, office, operator,
               orders, organisations, pictures, productions, reservations, shows, storefront,
               venues)

MODULES = [accounts, admission, baskets, cluster, events, ledger, listings, office, operator,
           orders, organisations, pictures, productions, reservations, shows, storefront, venues]


def case_of(operation):
    name = re.sub("[A-Z]", lambda letter: "_" + letter[0].lower(), operation.id)
    found = [getattr(module, name) for module in MODULES if hasattr(module, name)]
    assert len(found) == 1, f"{operation.id} needs one function {name} in tests/routes/cases"
    return found[0]
