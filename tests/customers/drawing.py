"""Halls as the editor sends them."""


def row(label, numbers, y=0, category="Floor"):
    return {"row_number": label,
            "seats": [{"seat_number": str(number), "category": category,
                       "position": {"x": 10 * i, "y": y}} for i, number in enumerate(numbers)]}


def hall(*rows, areas=()):
    return {"zones": [{"name": "Stalls", "rows": list(rows), "areas": list(areas)}]}


def stage(y):
    return {"kind": "stage", "shape": "rectangle", "rectangle": {"width": 60, "height": 20},
            "position": {"x": 0, "y": y}, "text": {"text": "Stage"}}
