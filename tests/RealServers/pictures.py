"""Draws what real servers did beside what the model predicted."""

import math
import re

from controller import CAUGHT_UP, NOT_RECOVERED, REBUILT

# The ranges of postgres.json, which are the axes of its map. Ranges this short are drawn on linear axes.
OUTAGES_S, RATES_MIB_PER_S = (3, 40), (0.25, 3)

# The mean width of a letter, and the room that a line of text needs from the middle of a mark.
LETTER_PX, CLEAR_PX = 6.2, 13

MARKS = {
    CAUGHT_UP: ("m-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0", "#56b4e9"),
    REBUILT: ("m-4.5-4.5h9v9h-9z", "#f0e442"),
    NOT_RECOVERED: ("m0-6l6 11h-12z", "#fff"),
}


def place(value, limits, start_px, end_px):
    """On a logarithmic axis."""
    return start_px + (end_px - start_px) * math.log(value / limits[0]) / math.log(limits[1] / limits[0])


def share(value, limits):
    return (value - limits[0]) / (limits[1] - limits[0])


def mark(path, x, y):
    shape, colour = MARKS[path]
    return f'<path d="M{x:.1f} {y:.1f}{shape}" fill="{colour}" stroke="#000"/>'


def ring(x, y):
    return f'<circle cx="{x:.1f}" cy="{y:.1f}" r="10" fill="none" stroke="#e0002a" stroke-width="2.5"/>'


def text(x, y, words, attributes=""):
    return f'<text x="{x:.1f}" y="{y:.1f}" {attributes}>{words}</text>'


def distance(point, middle, direction, half_px):
    """From a point to a line of text that reaches half_px to each side of its middle."""
    x, y = point[0] - middle[0], point[1] - middle[1]
    along = max(-half_px, min(half_px, x * direction[0] + y * direction[1]))
    return math.hypot(x - along * direction[0], y - along * direction[1])


def edge_names(svg):
    """Each name as a list of its lines. A line is its element, its words, its middle and its direction."""
    names = []
    for found in re.finditer(r'<text class="edge-name[^>]*matrix\(([^)]*)\)[^>]*>([^<]*)</text>', svg):
        cos, sin, _, _, x, y = map(float, found[1].split())
        line = found[0], found[2], (x + 4 * sin, y - 4 * cos), (cos, sin)
        if names and names[-1][-1][3] == line[3] and math.dist(names[-1][-1][2], line[2]) < 14:
            names[-1].append(line)
        else:
            names.append([line])
    return names


def names_clear_of(svg, points):
    """Replaces each edge's name that a mark would cover with a letter in a free part of its place. Returns the names by letter too."""
    lettered = []
    for lines in edge_names(svg):
        if all(distance(point, middle, way, LETTER_PX * len(words) / 2) > CLEAR_PX for point in points for _, words, middle, way in lines):
            continue
        name = " ".join(words for _, words, _, _ in lines)
        if name.startswith("("):
            letter = name
        else:
            lettered += [] if name in lettered else [name]
            letter = f"({chr(ord('a') + lettered.index(name))})"
        element, _, (x, y), (cos, sin) = lines[0]
        places = ((x + step * cos, y + step * sin) for step in sorted(range(-60, 61, 2), key=abs))
        x, y = next(place for place in places if all(distance(point, place, (1, 0), 9) > CLEAR_PX for point in points))

        # A number that is also a little further along the edge can go.
        if name == letter and sum(other[0][1] == name and math.dist(other[0][2], (x, y)) < 100 for other in edge_names(svg)) > 1:
            svg = svg.replace(element, "")
            continue
        style = re.search(r'class="[^"]*"', element)[0]
        svg = svg.replace(element, text(x, y + 4, letter, f'{style} text-anchor="middle"'))
        for other, *_ in lines[1:]:
            svg = svg.replace(other, "")
    return svg, [f"({chr(ord('a') + index)}) {name}" for index, name in enumerate(lettered)]


def points_on_map(svg, versions, results):
    """Adds a mark for each trial to the map of one cluster, and a line of legend below it."""
    frames = re.findall(r'class="frame" d="M([\d.]+) ([\d.]+)L[\d. ]+L([\d.]+) ([\d.]+)[^>]*></g>', svg)
    frames = dict(zip(versions, frames, strict=True))

    # The marks would cover the regions' names, which are in the legend too.
    svg, added = re.sub(r'<text class="area-name[^<]*</text>\n?', "", svg), []
    points = []
    for result in results:
        left, top, right, bottom = map(float, frames[result.case.version])
        x = left + (right - left) * share(result.case.outage_s, OUTAGES_S)
        y = bottom + (top - bottom) * share(result.case.write_mib_per_s, RATES_MIB_PER_S)
        points.append((x, y))
        added += [mark(result.measured, x, y), *([ring(x, y)] if result.measured != result.predicted else [])]

    svg, letters = names_clear_of(svg, points)
    height, style = int(re.search(r'height="(\d+)"', svg)[1]), 'class="axis"'
    added.append(text(16, height + 10, "Real PostgreSQL:", style))
    for index, words in enumerate([*MARKS, "not as predicted"]):
        x = 150 + 130 * index
        added += [mark(words, x, height + 6) if words in MARKS else ring(x, height + 6), text(x + 16, height + 10, words, style)]
    added.append(text(720, height + 10, "\u2003".join(letters), style))
    taller = svg.replace(f'height="{height}"', f'height="{height + 28}"').replace(f' {height}" width', f' {height + 28}" width')
    return taller.replace("</svg>", "\n".join([*added, "</svg>"]))


def times(results):
    limits, left, right, top, bottom = (0.5, 70), 70, 520, 50, 500
    parts = [
        '<svg viewBox="0 0 550 560" width="550" height="560" font-family="sans-serif" font-size="13" xmlns="http://www.w3.org/2000/svg">',
        '<rect width="550" height="560" fill="#fff"/>',
        text(16, 30, f"{len(results)} recoveries of PostgreSQL, uncorrected", 'font-size="16" font-weight="bold"'),
        text(295, 545, "predicted time", 'text-anchor="middle"'),
        text(-275, 22, "measured time", 'text-anchor="middle" transform="rotate(-90)"'),
    ]
    for seconds in (1, 2, 5, 10, 20, 50):
        x, y = place(seconds, limits, left, right), place(seconds, limits, bottom, top)
        parts.append(f'<path d="M{x:.1f} {top}V{bottom}M{left} {y:.1f}H{right}" stroke="#ddd"/>')
        parts += [text(x, bottom + 20, f"{seconds} s", 'text-anchor="middle"'), text(left - 8, y + 4, f"{seconds} s", 'text-anchor="end"')]
    parts.append(f'<path d="M{left} {bottom}L{right} {top}H{left}V{bottom}H{right}V{top}" fill="none" stroke="#666"/>')
    for one in results:
        parts.append(mark(one.measured, place(one.predicted_s, limits, left, right), place(one.measured_s, limits, bottom, top)))
    for y, path in ((455, CAUGHT_UP), (478, REBUILT)):
        parts += [mark(path, 420, y), text(432, y + 4, path)]
    return "\n".join([*parts, "</svg>\n"])
