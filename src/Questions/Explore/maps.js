// Paints the maps that PageMaps.cs lays out, and finds the scenario under the pointer.
/** @typedef {{name: string, ticks: [number, number, string][]}} Axis */
/** @typedef {{text: string, ink: string, isOfEdge: boolean, place: number[]}} Label */
/** @typedef {{regions: [string, string][], edges?: string, squares?: string, labels: Label[]}} Panel */
/** @typedef {{x: Axis, y: Axis, legend: [string, string][], panels: (Panel | string)[], caption: string, scope?: string,
 * edgeColour: string, squareColour: string}} Maps
 * A string says why a version has no map. `scope` says how the scenarios of the maps differ from those of the numbers. */
/** @typedef {{width: number, height: number}} Size */
const outside = 65535, margin = { left: 60, top: 6, right: 6, bottom: 36 };

/** @param {string} name */
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/** @param {number} px */
const font = (px, style = "400") => `${style} ${px}px ${getComputedStyle(document.body).fontFamily}`;

/** @param {Element} canvas @returns {Size} */
export const plotOf = canvas =>
  ({ width: canvas.clientWidth - margin.left - margin.right, height: canvas.clientHeight - margin.top - margin.bottom });

/** The place under the pointer, in fractions of the axes. @param {Element} canvas @param {MouseEvent} event */
export function pointedAt(canvas, event) {
  const plot = plotOf(canvas);
  return [(event.offsetX - margin.left) / plot.width, 1 - (event.offsetY - margin.top) / plot.height];
}

/** The scenario nearest to a place. Each has `step` bytes, which begin with two for each axis.
 * @param {Uint8Array} dots @param {number} step @param {number[]} place */
export function nearest(dots, step, [x, y]) {
  let best = 0, least = Infinity;
  for (let at = 0; at < dots.length; at += step) {
    const across = dots[at] | dots[at + 1] << 8, up = dots[at + 2] | dots[at + 3] << 8;
    const distance = Math.hypot(across / outside - x, up / outside - y);
    if (across !== outside && up !== outside && distance < least) [best, least] = [at / step, distance];
  }
  return best;
}

/** @param {HTMLCanvasElement[]} canvases @param {Maps} maps @param {number[] | null} [marked] */
export function paint(canvases, maps, marked) {
  const plot = plotOf(canvases[0]), scale = devicePixelRatio, muted = colour("muted");
  const fonts = { axis: font(11), edge: font(12, "italic"), area: font(12, "600") };
  const size = { width: Math.round(canvases[0].clientWidth * scale), height: Math.round(canvases[0].clientHeight * scale) };
  canvases.forEach((canvas, version) => {
    if (canvas.width !== size.width || canvas.height !== size.height) Object.assign(canvas, size);
    const pen = canvas.getContext("2d"), panel = maps.panels[version];
    if (!pen) return;
    pen.reset();
    pen.setTransform(scale, 0, 0, scale, margin.left * scale, margin.top * scale);
    Object.assign(pen, { font: fonts.axis, fillStyle: muted, strokeStyle: muted, textBaseline: "middle" });
    drawAxes(pen, plot, maps);
    if (typeof panel === "string") return pen.fillText(panel, plot.width / 2, plot.height / 2, plot.width);
    for (const [fill, path] of panel.regions) {
      // The stroke covers the seams between cells.
      const shape = new Path2D(path);
      Object.assign(pen, { fillStyle: fill, strokeStyle: fill }).fill(shape);
      if (!panel.edges) pen.stroke(shape);
    }
    Object.assign(pen, { strokeStyle: maps.edgeColour, lineWidth: .7 }).stroke(new Path2D(panel.edges));
    Object.assign(pen, { fillStyle: maps.squareColour }).fill(new Path2D(panel.squares));
    for (const { text, ink, isOfEdge, place: [x, y, cos, sin] } of panel.labels) {
      pen.save();
      pen.transform(cos, sin, -sin, cos, x, y);
      Object.assign(pen, { fillStyle: ink, font: isOfEdge ? fonts.edge : fonts.area });
      pen.fillText(text, 0, 0);
      pen.restore();
    }
    if (!marked) return;
    pen.arc(marked[0] * plot.width, (1 - marked[1]) * plot.height, 4, 0, 2 * Math.PI);
    Object.assign(pen, { fillStyle: "#fff", strokeStyle: "#000", lineWidth: 2 }).fill();
    pen.stroke();
  });
}

/** @param {CanvasRenderingContext2D} pen @param {Size} plot @param {Maps} maps */
function drawAxes(pen, { width, height }, { x, y }) {
  pen.strokeRect(-.5, -.5, width + 1, height + 1);
  pen.textAlign = "right";
  for (const [at, labelAt, label] of y.ticks) {
    pen.fillRect(-4, Math.round(height - at) - 1, 4, 1);
    pen.fillText(label, -6, height - labelAt, margin.left - 6);
  }
  pen.textAlign = "center";
  for (const [at, labelAt, label] of x.ticks) {
    pen.fillRect(Math.round(at), height, 1, 4);
    pen.fillText(label, Math.min(labelAt, width + margin.right - pen.measureText(label).width / 2), height + 13);
  }
  pen.fillText(`${x.name} →   ${y.name} ↑`, width / 2, height + 28, width);
}

/** The maps with their legend and numbers, as one picture that is laid out like the page.
 * @param {Element} part @param {string} title @param {string[]} footnotes */
export function picture(part, title, footnotes) {
  const area = part.getBoundingClientRect(), canvas = document.createElement("canvas");
  const [width, height] = [area.width + 40, area.height + 102];
  const pen = Object.assign(canvas, { width: 2 * width, height: 2 * height }).getContext("2d");
  if (!pen) return "";
  pen.scale(2, 2);
  Object.assign(pen, { fillStyle: colour("ground"), textBaseline: "middle" }).fillRect(0, 0, width, height);
  Object.assign(pen, { fillStyle: colour("ink"), font: font(20, "700") }).fillText(title, 20, 26, area.width);
  Object.assign(pen, { fillStyle: colour("muted"), font: font(12) });
  footnotes.forEach((text, line) => pen.fillText(text, 20, height - 36 + 18 * line, area.width));
  pen.translate(20 - area.left, 44 - area.top);
  for (const item of part.querySelectorAll("canvas, h2, dt, b, span, i")) {
    const box = item.getBoundingClientRect(), look = getComputedStyle(item);
    Object.assign(pen, { fillStyle: look.color, font: font(parseFloat(look.fontSize), look.fontWeight) });
    if (item instanceof HTMLCanvasElement) pen.drawImage(item, box.x, box.y, box.width, box.height);
    else if (item.matches("i")) Object.assign(pen, { fillStyle: look.backgroundColor }).fillRect(box.x, box.y, box.width, box.height);
    else pen.fillText(item.textContent ?? "", box.x, box.y + box.height / 2, area.width);
  }
  return canvas.toDataURL();
}
