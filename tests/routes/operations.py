"""The operations of docs/openapi.yaml, read without a YAML library."""
import re
from dataclasses import dataclass
from pathlib import Path

TEXT = (Path(__file__).resolve().parents[2] / "docs/openapi.yaml").read_text()


@dataclass
class Operation:
    id: str
    method: str
    path: str
    query_names: list[str]


def blocks(text, indent, key):
    """Each matching key at this indentation, with the lines that belong to it."""
    return re.findall(rf"^ {{{indent}}}({key}):(.*\n(?: {{{indent + 1}}}.*\n|\n)*)", text, re.M)


PARAMETERS = dict(blocks(dict(blocks(TEXT, 2, "parameters"))["parameters"], 4, r"\w+"))


def query_names(text):
    text += "".join(PARAMETERS[name] for name in re.findall(r"components/parameters/(\w+)", text))
    return re.findall(r"name: (\w+)[,\s]+in: query", text)


OPERATIONS = [
    Operation(re.search(r"operationId: (\w+)", text)[1], method.upper(), path, query_names(text))
    for path, item in blocks(TEXT, 2, r"/\S*")
    for method, text in blocks(item, 4, "get|post|put|patch|delete")]
WRITES = [operation for operation in OPERATIONS if operation.method != "GET"]

assert len(OPERATIONS) == TEXT.count("operationId:"), "an operation was not recognised"
