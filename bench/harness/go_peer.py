"""The compiled comparison systems of bench/peers/go."""
import json
import os
import secrets
from collections.abc import Iterator
from pathlib import Path

from .client import Client
from .processes import BenchError, Process, find_program, run_once
from .systems import (PEERS, POSTGRES_FOLDERS, ROOT, System, missing_postgres, start_postgres,
                      start_redis)

PROGRAM = ROOT / "build" / "peer" / "shop"


class GoPeer(System):
    def missing(self) -> str | None:
        return None if PROGRAM.exists() else "the Go peer is not built: use ./dev bench headline"

    def serve(self, folder: Path, env: dict[str, str]) -> None:
        env = {**self.context.env(), **env, "PORT": str(self.port)}
        server = self.add(Process([str(PROGRAM)], folder / "go.log", env))
        server.wait_for_http(self.port, "/healthz")


def steps_of(plan: dict) -> Iterator[tuple[dict, dict]]:
    """Yields each step below the root of a query plan, with its parent."""
    for step in plan.get("Plans", []):
        yield step, plan
        yield from steps_of(step)


class GoPostgres(GoPeer):
    name = "go-postgres"

    def missing(self) -> str | None:
        return super().missing() or missing_postgres()

    def launch(self, folder: Path) -> None:
        self.database = start_postgres(self, folder)
        self.serve(folder, {"STORE": "postgres", **self.database})

    def after_filling(self) -> None:
        self.query("VACUUM ANALYZE tickets")

    def query(self, text: str, **variables: object) -> str:
        return run_once([str(find_program("psql", *POSTGRES_FOLDERS)), "-qAtX", "-vON_ERROR_STOP=1",
                         *(f"-v{name}={value}" for name, value in variables.items())],
                        input=text, env={**os.environ, **self.database}).strip()

    def run_script(self, name: str, **variables: object) -> str:
        return self.query((PEERS / "go" / "operator" / f"{name}.sql").read_text(), **variables)

    def publish(self, category: str, cents: int, seats: int, row_seats: int,
                section_rows: int) -> str:
        show = secrets.token_hex(12)
        self.run_script("publish", show=show, category=category, cents=cents, seats=seats,
                        row_seats=row_seats, section_rows=section_rows)
        self.check_seat_plan()
        return show

    def sales(self, show: str) -> dict:
        return dict(json.loads(self.run_script("sales", show=show)))

    def check_books(self) -> None:
        if faults := self.run_script("verify"):
            raise BenchError(f"the books of {self.name} are wrong: {faults}")

    def check_seat_plan(self) -> None:
        """The query must walk one category's rows with room in order, and stop at its limit."""
        plan = Client(self.port, self.context.jwt_key).ask("GET", "/seat-plan")[0]["Plan"]
        scans = [(parent["Node Type"], step.get("Index Name"), "Index Cond" in step)
                 for step, parent in steps_of(plan) if "Relation Name" in step]
        if scans != [("Limit", "rows_with_room", True)]:
            raise BenchError(f"the seat query of {self.name} has a bad plan: {json.dumps(plan)}")


class GoRedis(GoPeer):
    name = "go-redis"

    def missing(self) -> str | None:
        return super().missing() if find_program("redis-server") else "Redis is not installed"

    def launch(self, folder: Path) -> None:
        self.serve(folder, {"STORE": "redis", **start_redis(self, folder)})
