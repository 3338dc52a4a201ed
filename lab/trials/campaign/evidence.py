"""What a failure leaves for its analysis: logs, states of the daemons and a timeline."""
import json
import shutil
import time
from pathlib import Path
from xml.sax.saxutils import escape

from harness.namespaces import Namespaces
from harness.promises import Span
from harness.witness import CLONE, RESOURCES

Mark = tuple[float, str]


def leave(folder: str, nodes: Namespaces, spans: list[Span], marks: list[Mark], why: str) -> None:
    """Fills the folder anew."""
    shutil.rmtree(folder, ignore_errors=True)
    nodes.keep_logs(Path(folder))
    with open(f"{folder}/why", "w") as page:
        page.write(f"{why}\n{json.dumps(marks, indent=1)}\n")
    with open(f"{folder}/timeline.svg", "w") as picture:
        picture.write(timeline(nodes.names, spans, marks, time.time()))


def timeline(names: list[str], spans: list[Span], marks: list[Mark], now: float) -> str:
    """An SVG picture of at most the last five minutes: one lane per node and resource."""
    begin = max(marks[0][0] - 5 if marks else 0, now - 300)
    scale, height = 1000 / max(1, now - begin), 20
    lanes = [(node, resource) for node in names for resource in (*RESOURCES, CLONE)]

    def x(at: float) -> float:
        return 120 + (max(at, begin) - begin) * scale

    out = [f'<svg xmlns="http://www.w3.org/2000/svg" width="1140"'
           f' height="{height * (len(lanes) + 3)}" font-family="sans-serif" font-size="11">']
    for i, (node, resource) in enumerate(lanes):
        out.append(f'<text x="4" y="{i * height + 14}">{node} {resource}</text>')
        for span in spans:
            if (span.node, span.resource) == (node, resource) and span.end > begin:
                width = max(1, x(span.end) - x(span.begin))
                out.append(f'<rect x="{x(span.begin):.1f}" y="{i * height + 3}"'
                           f' width="{width:.1f}" height="14" fill="#4a8"/>')
    for at, text in marks:
        if at >= begin:
            y = height * (len(lanes) + 1) + 14 * (int(at) % 3)
            out.append(f'<line x1="{x(at):.1f}" x2="{x(at):.1f}" y1="0" y2="{height * len(lanes)}"'
                       f' stroke="#c33"/><text x="{x(at):.1f}" y="{y}" fill="#c33">'
                       f'{escape(text)}</text>')
    return "\n".join([*out, "</svg>\n"])
