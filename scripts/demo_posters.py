"""Draws the demo's posters as SVG, and converts them with libvips."""
import html
import math
import random
import subprocess

WIDTH, HEIGHT = 1250, 1000


def circle(x: float, y: float, radius: float, style: str) -> str:
    return f'<circle cx="{x:.0f}" cy="{y:.0f}" r="{radius:.1f}" {style}/>'


def stars() -> str:
    dice = random.Random(1)
    return "".join(circle(dice.uniform(0, WIDTH), dice.uniform(0, HEIGHT), dice.uniform(1, 4),
                          'fill="#fff6dc"') for _ in range(110))


def forest() -> str:
    dice = random.Random(2)
    trees = "".join(
        f'<path d="M{x} {top + dice.randint(0, 130)}l150 700h-300z" fill="{colour}"/>'
        for top, colour in ((330, "#2c7a6b"), (450, "#17504d"), (570, "#0a2a30"))
        for x in range(dice.randint(-60, 0), WIDTH + 90, 95))
    return stars() + circle(880, 310, 220, 'fill="#ffe39a"') + trees


def planets() -> str:
    orbits = "".join(
        circle(900, 300, radius, 'fill="none" stroke="#6f7fd1" stroke-width="3"')
        + circle(900 + radius * math.cos(angle), 300 + radius * math.sin(angle), size,
                 f'fill="{colour}"')
        for radius, angle, size, colour in ((210, 1, 26, "#9fe0d0"), (350, 3.6, 44, "#ff8f70"),
                                            (510, 2.75, 70, "#c9b6ff"), (700, 3.3, 34, "#8ec5ff")))
    return stars() + orbits + circle(900, 300, 120, 'fill="#ffc94d"')


def keys() -> str:
    white = "".join(f'<rect x="{110 * i}" width="102" height="640" rx="12" fill="#fff3df"/>'
                    for i in range(14))
    black = "".join(f'<rect x="{110 * i + 74}" width="64" height="440" rx="8" fill="#24120f"/>'
                    for i in range(13) if i % 7 not in (2, 6))
    return f'<g transform="translate(-160 -10) rotate(-9)">{white}{black}</g>'


def beams() -> str:
    return "".join(
        f'<path d="M{125 + 200 * i} -20L{(i * 470) % 1300 - 200} {HEIGHT}h420z" fill="{colour}" '
        'opacity="0.45"/>' for i, colour in enumerate(["#ff3d8b", "#3dc9ff", "#ffb03d"] * 2))


def waves() -> str:
    return '<path d="M930 0L760 270h120L740 520L1040 200H910L1060 0z" fill="#ffe39a"/>' + "".join(
        f'<path d="M{-70 * i} {430 + 105 * i}q100 -130 200 0{"t200 0" * 7}V{HEIGHT}H0z" '
        f'fill="{colour}"/>' for i, colour in enumerate(["#5fa8c9", "#2f7396", "#154561"]))


def blossom() -> str:
    dice = random.Random(3)
    branch = ('<path d="M1250 90Q800 160 260 470M900 190Q860 380 960 540M640 290Q480 200 330 130" '
              'fill="none" stroke="#24120f" stroke-width="22" stroke-linecap="round"/>')
    return branch + "".join(
        circle(dice.uniform(240, WIDTH), dice.uniform(40, 560), dice.uniform(12, 36),
               f'fill="{dice.choice(["#fff3f3", "#ffc2d1", "#ff9db5"])}"') for _ in range(120))


MOTIFS = {"forest": ("#1b2a55", forest), "planets": ("#10143a", planets),
          "keys": ("#b93a24", keys), "beams": ("#1a0b2e", beams),
          "waves": ("#232b3a", waves), "blossom": ("#6d2442", blossom)}


def poster(motif: str, title: str) -> bytes:
    """Returns a PNG file."""
    ground, draw = MOTIFS[motif]
    words = html.escape(title).split()
    half = (len(words) + 1) // 2
    lines = "".join(f'<text x="70" y="{y}">{" ".join(part)}</text>'
                    for y, part in ((780, words[:half]), (920, words[half:])))
    svg = (f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}">'
           f'<rect width="100%" height="100%" fill="{ground}"/>{draw()}'
           '<g font-family="Noto Serif Display, serif" font-weight="bold" font-size="136" '
           f'fill="#fff">{lines}</g></svg>')
    return as_png(svg)


def logo() -> bytes:
    """Returns a PNG file of a stage with its curtains drawn back."""
    return as_png('<svg xmlns="http://www.w3.org/2000/svg" width="160" height="160">'
                  '<rect width="160" height="160" fill="#0b5d52"/>'
                  '<path d="M80 22Q74 92 26 104V138H134V104Q86 92 80 22Z" fill="#f6d37a"/></svg>')


def as_png(svg: str) -> bytes:
    return subprocess.run(["vips", "copy", "stdin", ".png"], input=svg.encode(),
                          stdout=subprocess.PIPE, check=True).stdout
