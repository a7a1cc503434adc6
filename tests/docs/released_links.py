"""The pages and sections that released versions of deploy/alerts.yml name.

Operators keep their copies of the alerts, so entries are never removed. 0.1.0 had no alerts.
"""
RELEASED_LINKS: dict[str, list[str]] = {
    # Since 0.2.0
    "cluster.md": ["When nodes differ", "Zones"],
    "events.md": [],
    "operations.md": ["When data can't be read"],
    # Since 0.3.0
    "payments.md": [],
    "runbook.md": ["Repair damaged data", "Symptoms"],
}
