"""A show's picture: what is accepted, who sees it, and where it survives."""
import io
import os
import random
import shutil
import subprocess
import unittest
import urllib.request

from person import SHOW, Person, floor, outcome
from PIL import Image
from png import png
from program import SMALL, Program, eventually, serve_cluster
from shared_shop import SharedShop

ORIENTATION, ARTIST = 0x0112, 0x013B
SEASON = {"title": "Hamlet", "venue": "Hall", "timeZone": "UTC", "categories": floor(),
          "dates": ["2037-10-20T19:30", "2037-10-21T19:30"]}


def saved(image, kind, **options):
    file = io.BytesIO()
    image.save(file, kind, **options)
    return file.getvalue()


def noise(side):
    return Image.frombytes("RGB", (side, side), random.Random(1).randbytes(3 * side * side))


def upload(person, path, file):
    return person.node.call("PUT", f"/api/{path}/picture", file, person.headers)


def download(person, path, size="large"):
    url = f"http://127.0.0.1:{person.node.port}{person.does('GET', path)['picture'][size]}"
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(urllib.request.Request(url, headers=person.headers)) as answer:
        return answer.read()


def seen(person, path, size="large"):
    return Image.open(io.BytesIO(download(person, path, size)))


def colour(image, x=0, y=0):
    return tuple(round(part / 255) for part in image.convert("RGB").getpixel((x, y)))


class Pictures(SharedShop):
    def setUp(self):
        super().setUp()
        self.show = f"shows/{self.seller.publish()}"

    def put(self, file, path=None):
        return outcome(upload(self.seller, path or self.show, file))

    def test_a_rotated_phone_photo_is_upright_and_has_no_metadata(self):
        photo = Image.new("RGB", (2000, 1000), "blue")
        photo.paste("red", (0, 0, 1000, 1000))
        exif = Image.Exif()
        exif.update({ORIENTATION: 6, ARTIST: "A private name"})
        for kind in ("JPEG", "WEBP"):
            self.assertEqual(self.put(saved(photo, kind, exif=exif)), "200")
            for size, height in (("large", 1400), ("small", 640)):
                image = seen(self.visitor, self.show, size)
                self.assertEqual((image.size, colour(image), colour(image, y=height - 1)),
                                 ((height // 2, height), (1, 0, 0), (0, 0, 1)), kind)
                self.assertNotIn(b"private", download(self.visitor, self.show, size))
                self.assertEqual(dict(image.getexif()), {})

    def test_files_as_designers_save_them_keep_their_colours(self):
        red, white = Image.new("RGB", (40, 30), "red"), (1, 1, 1)
        files = {"for print": (saved(red.convert("CMYK"), "JPEG"), (1, 0, 0)),
                 "transparent": (saved(Image.new("RGBA", (40, 30)), "PNG"), white),
                 "progressive": (saved(red, "JPEG", progressive=True), (1, 0, 0)),
                 "16 bits": (saved(Image.new("I;16", (40, 30), 65535), "PNG"), white),
                 "with a palette": (saved(red.convert("P"), "PNG"), (1, 0, 0)),
                 "with a video after it": (saved(red, "JPEG") + b"ftypmp42" * 99, (1, 0, 0))}
        for name, (file, wanted) in files.items():
            self.assertEqual(self.put(file), "200", name)
            image = seen(self.visitor, self.show)
            self.assertEqual((image.size, colour(image)), ((40, 30), wanted), name)

    def test_dark_colours_stay_as_they_are_with_and_without_a_colour_profile(self):
        for wanted in ((16, 20, 58), (150, 30, 40)):
            plain = saved(Image.new("RGB", (8, 8), wanted), "PNG")
            wide = subprocess.check_output(
                ["vips", "icc_transform", "stdin", ".png", "p3", "--input-profile=srgb"],
                input=plain)
            for file in (plain, wide):
                self.assertEqual(self.put(file), "200")
                found = seen(self.visitor, self.show, "small").getpixel((0, 0))
                self.assertLess(max(abs(a - b) for a, b in zip(found, wanted)), 5, found)

    def test_a_grainy_picture_and_one_with_the_most_pixels_are_made_to_fit(self):
        for file in (saved(noise(1400), "PNG"), png(10_000, 7_000)):
            self.assertEqual(self.put(file), "200")
            self.assertLessEqual(len(download(self.visitor, self.show)), 384 * 1024)

    def test_a_bad_file_is_refused_with_its_cause_and_the_old_picture_stays(self):
        self.put(png(9, 9))
        files = [(b"", "415 invalid_picture"), (b"<svg/>", "415 invalid_picture"),
                 (b"%PDF-1.7", "415 invalid_picture"), (b"\xff\xd8\xff", "400 invalid_picture"),
                 (png(10_001, 7_000, rows=1), "413 picture_too_large"),
                 (png().ljust(20 * 1024 * 1024 + 1), "413 picture_too_large")]
        files += [(saved(noise(300), kind)[:20_000], "400 invalid_picture")
                  for kind in ("JPEG", "PNG", "WEBP")]
        self.assertEqual([self.put(file) for file, _ in files], [wanted for _, wanted in files])
        self.assertEqual(seen(self.visitor, self.show).size, (9, 9))

    def test_a_draft_is_private_and_a_takedown_or_removal_ends_a_picture(self):
        draft = "shows/" + self.seller.does("POST", "shows", **SHOW, categories=floor())["id"]
        for path in (draft, self.show):
            self.put(png(), path)
        self.assertEqual(self.visitor.tries("GET", f"{draft}/picture"), "404 not_found")
        own = self.seller.call("GET", f"{draft}/picture")
        self.assertEqual((own.status, own.headers["Cache-Control"]), (200, "private, no-cache"))
        self.assertNotIn("picture", self.seller.does("DELETE", f"{draft}/picture"))
        self.operator.does("DELETE", f"admin/{self.show}", reason="abuse")
        for path in (draft, self.show):
            self.assertEqual(self.seller.tries("GET", f"{path}/picture"), "404 not_found")
        self.assertEqual(self.put(png()), "400 invalid_show")

    def test_an_edit_and_a_copy_keep_it_and_a_repeat_stores_nothing(self):
        versions = {upload(self.seller, self.show, png(9, 9)).json["version"] for _ in range(2)}
        self.assertEqual(len(versions), 1)
        self.seller.does("PUT", self.show, startsAt="2037-07-01T19:30")
        copy = self.seller.does("POST", f"{self.show}/copy", startsAt="2038-01-01T19:30")
        self.put(png(5, 5))
        self.assertEqual(seen(self.seller, f"shows/{copy['id']}").size, (9, 9))

    def test_the_dates_of_a_production_share_its_picture_unless_they_have_their_own(self):
        path = "productions/" + self.seller.does("POST", "productions", **SEASON)["id"]
        self.put(png(1, 1), path)
        added = self.seller.does("POST", f"{path}/dates", dates=["2037-10-22T19:30"])
        dates = [f"shows/{date['id']}" for date in added["dates"]]
        self.seller.does("POST", f"{path}/publish")
        self.put(png(2, 2), dates[0])
        self.put(png(3, 3), path)
        self.assertEqual([seen(self.visitor, each).width for each in (*dates, path)], [2, 3, 3, 3])

    def test_it_survives_a_restore_and_a_change_of_the_shard_count(self):
        self.put(png(9, 9))
        backup = self.operator.does("POST", "admin/backup")
        self.program.run("restore", backup["folder"], "restored")
        self.program.run("rebuild", "restored", "--shards", "3", "--to", "resharded")
        with self.program.serve("resharded", SMALL | {"journal.shard_count": "3"}) as node:
            node.wait_until_ready()
            self.assertEqual(seen(Person(node, {}), self.show).size, (9, 9))

    def test_it_survives_the_loss_of_the_node_that_took_it(self):
        with serve_cluster([self.program] * 3, SMALL) as nodes:
            seller, visitor = Person(nodes[0]), Person(nodes[1], {})
            nodes[0].wait_for_log("protocol version 15")
            show = f"shows/{seller.publish()}"
            eventually("the upload", lambda: upload(seller, show, png(9, 9)).status == 200)
            nodes[0].process.crash()
            eventually("a leader", lambda: visitor.call("GET", f"{show}/picture").status == 200)
            self.assertEqual(seen(visitor, show).size, (9, 9))

    def test_a_node_without_libvips_says_so_and_uploads_are_limited(self):
        tools = self.program.folder / "tools"
        tools.mkdir()
        for name in ("timeout", "prlimit"):
            os.symlink(shutil.which(name), tools / name)
        program = Program(self.program.binary, tools, {"PATH": str(tools)})
        with program.serve("data", SMALL) as node:
            node.wait_until_ready()
            seller = Person(node)
            show = f"shows/{seller.publish()}"
            answers = [upload(seller, show, png()) for _ in range(45)]
        self.assertEqual({outcome(each) for each in answers[:40]}, {"501 pictures_unavailable"})
        self.assertIn(429, [each.status for each in answers[40:]])


if __name__ == "__main__":
    unittest.main()
