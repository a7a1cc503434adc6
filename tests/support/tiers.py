"""Tells a Python test which kind of run it is part of."""
import os
from typing import TypeVar

IS_LONG = os.environ.get("USHER_TEST_LONG") == "1"
IS_SANITIZED = os.environ.get("USHER_TEST_SANITIZED") == "1"

Test = TypeVar("Test")


def long_only(test: Test) -> Test | None:
    """Leaves a test method or class out of the default run.

    The test is hidden instead of skipped, because a skip means that something is not installed.
    """
    return test if IS_LONG else None
