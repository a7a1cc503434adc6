"""The compiled comparison systems of bench/peers/go."""
from pathlib import Path

from .processes import Process, find_program
from .systems import ROOT, System, missing_postgres, query_postgres, start_postgres, start_redis

PROGRAM = ROOT / "build" / "peer" / "shop"


class GoPeer(System):
    def missing(self) -> str | None:
        return None if PROGRAM.exists() else "the Go peer is not built: use ./dev bench headline"

    def serve(self, folder: Path, env: dict[str, str]) -> None:
        env = {**self.context.env(), **env, "PORT": str(self.port)}
        server = self.add(Process([str(PROGRAM)], folder / "go.log", env))
        server.wait_for_http(self.port, "/healthz")


class GoPostgres(GoPeer):
    name = "go-postgres"

    def missing(self) -> str | None:
        return super().missing() or missing_postgres()

    def launch(self, folder: Path) -> None:
        self.database = start_postgres(self, folder)
        self.serve(folder, {"STORE": "postgres", **self.database})

    def after_filling(self) -> None:
        query_postgres(self.database, "VACUUM ANALYZE tickets")


class GoRedis(GoPeer):
    name = "go-redis"

    def missing(self) -> str | None:
        return super().missing() if find_program("redis-server") else "Redis is not installed"

    def launch(self, folder: Path) -> None:
        self.serve(folder, {"STORE": "redis", **start_redis(self, folder)})
