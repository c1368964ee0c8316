// The address holds the state: changed parameters, the view, the axes, the mark and its version. Text is only ever set as text.
import { nearest, paint, picture, plotOf, pointedAt } from "./maps.js";
/** @import { Control, ControlParts, Frame, Numbers, Setup, Stop, Values } from "./types" */

/** @param {string} id */
const $ = id => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
const menu = id => /** @type {HTMLSelectElement} */ ($(id));
/** @param {string} id */
const parentOf = id => /** @type {HTMLElement} */ ($(id).parentNode);
const main = /** @type {HTMLElement} */ (document.querySelector("main"));
/** @template {keyof HTMLElementTagNameMap} Tag @param {Tag} tag @param {Record<string, string | null>} [properties] */
const make = (tag, properties) => Object.assign(document.createElement(tag), properties);
// Setting the same text again would cost a new layout.
/** @param {Element} element @param {string} text */
const setText = (element, text) => { if (element.textContent !== text) element.textContent = text; };
/** @param {string} id */
const templateOf = id => /** @type {HTMLTemplateElement} */ ($(id)).content;
/** @param {string} id */
const copyOf = id => /** @type {Element} */ (templateOf(id).children[0].cloneNode(true));

/** @type {Setup} */
const setup = await (await fetch("setup")).json();
const controls = new Map(setup.controls.map(control => [control.key, control])), step = 4 + setup.versions.length;
const dots = new Uint8Array(setup.most * step), fileName = `${setup.name}-explored`;
const tab = Math.floor(Math.random() * 2 ** 31), patienceMs = 300, forbidden = 403, noChange = { at: -Infinity };
// An arrow key moves the mark by this fraction of an axis.
const keyStep = .04;
/** @type {HTMLCanvasElement[]} */ const canvases = [];
/** @type {URLSearchParams} */ let state;
/** @type {Numbers | null | undefined} */ let was;
/** @type {Numbers | undefined} */ let settled;
/** @type {Frame | undefined} */ let frame;
/** @type {URLSearchParams | undefined} */ let shown;
/** @type {((value?: unknown) => void) | undefined} */ let wake;
/** @type {() => void} */ let abandon;
/** @type {{gesture?: string, at: number}} */ let lastChange = noChange;
let isBusy = false, isDragging = false, isAwaitingTimeline = false;

/** @param {URLSearchParams} query @param {...string} keys */
const without = (query, ...keys) => new URLSearchParams([...query].filter(([key]) => !keys.includes(key)));
/** @param {Values} values */
const asText = values => Object.entries(values).map(([key, value]) => [key, `${value}`]);
/** @param {string} name @param {URLSearchParams} query @param {Values} more */
const link = (name, query, more) => `${name}?${new URLSearchParams([...query, ...asText(more)])}`;
/** The keys of the mark: a scenario's number, or values such as mark.outage, and the clicked version. @param {URLSearchParams} query */
const markKeys = query => ["scenario", "protocol", ...[...query.keys()].filter(key => key.startsWith("mark."))];
const noMark = () => Object.fromEntries(markKeys(state).map(key => [key, ""]));
/** @param {URLSearchParams} query */
const configOf = query => without(query, "view", ...markKeys(query));
/** @param {URLSearchParams} query */
const changesOf = query => without(configOf(query), "x", "y");

/** Changes the state. One drag, or one run of key presses, is one step for Back and for "was".
 * @param {Values} values @param {string} [gesture] */
function change(values, gesture) {
  const isNew = !gesture || gesture !== lastChange.gesture || (!isDragging && performance.now() - lastChange.at > 600);
  if (isNew) {
    history.pushState(null, "");
    if (Object.keys(values).some(key => controls.has(key))) was = settled;
  }
  lastChange = { gesture, at: performance.now() };
  for (const [key, value] of asText(values)) {
    value === "" ? state.delete(key) : state.set(key, value);
    // The mark's own value would hide the slider's.
    state.delete(`mark.${key}`);
  }
  // Browsers limit how often the address may change.
  if (isNew || !isDragging) remember();
  update();
}

const remember = () => history.replaceState(was, "", `#${state}`);

function restore() {
  const earlier = state?.get("protocol");
  [state, was, lastChange] = [new URLSearchParams(location.hash.slice(1)), history.state, noChange];
  isAwaitingTimeline = state.has("protocol") && state.get("protocol") !== earlier;
  update();
}

/** Keeps one request under way, always for the newest state, until the maps are full. */
async function update() {
  showControls();
  if (isBusy) {
    // A slow picture of an earlier state is not worth waiting for. The server drops it when the next request arrives.
    setTimeout(abandon, patienceMs);
    return wake?.();
  }
  [isBusy, main.ariaBusy] = [true, "true"];
  for (let asked, isRefused = false, isDone = false; asked !== `${state}` || !isDone;) {
    // After a refusal, the last possible picture is filled instead. At first, that is the unchanged config's.
    [isRefused, asked] = [isRefused && asked === `${state}`, `${state}`];
    try {
      const { count, warnings } = await fetchFrame(isRefused ? shown ?? new URLSearchParams() : new URLSearchParams(asked));
      isDone = count === setup.most;
      if (!isRefused) say(warnings.join("\n"));
    } catch (thrown) {
      const failure = /** @type {Error} */ (thrown);
      isDone = false;
      if (failure.name === "AbortError") continue;
      const instead = frame ? "the last values that were possible" : !isRefused && "the unchanged config";
      [isDone, isRefused] = [isRefused || frame?.count === setup.most, true];
      const isGone = failure instanceof TypeError || failure.cause === forbidden;
      say(isGone ? wayBack() : `${failure.message}${instead ? `\nThe maps show ${instead}.` : ""}`, true);
    }
    // A denser picture would hold up the next move, so it waits until the slider rests.
    const restMs = isDragging && !isDone && asked === `${state}` ? lastChange.at + 120 - performance.now() : 0;
    if (restMs > 0) await new Promise(done => setTimeout(wake = done, restMs));
  }
  [isBusy, main.ariaBusy] = [false, "false"];
  if (shown) showTimelines(shown);
}

/** Each start of the server has a new token, so this page's address is of no use after it has stopped. */
function wayBack() {
  const view = state.size > 0 ? ` To get this view back, append this to that address:\n#${state}` : "";
  return `The walsweep explore of this page has stopped. Start it again, and open the address that it prints.${view}`;
}

/** @param {URLSearchParams} query */
async function fetchFrame(query) {
  const from = frame && shown && `${configOf(query)}` === `${configOf(shown)}` ? frame.count : 0;
  const request = new AbortController();
  abandon = () => request.abort();
  const response = await fetch(link("frame", query, { from, count: setup.most, tab, ...plotOf(canvases[0]) }), { signal: request.signal });
  if (!response.ok) throw new Error(await response.text(), { cause: response.status });
  const bytes = new Uint8Array(await response.arrayBuffer()), end = bytes.indexOf(10);
  [frame, shown] = [/** @type {Frame} */ (JSON.parse(new TextDecoder().decode(bytes.subarray(0, end)))), query];
  dots.set(bytes.subarray(end + 1), from * step);
  // Only a full picture's numbers become "was". Those of a few scenarios would show changes that are chance.
  if (frame.count === setup.most) settled = frame.numbers;
  showFrame(frame, shown);
  return frame;
}

/** @param {string} text @param {boolean} [isRefusal] */
function say(text, isRefusal) {
  Object.assign($("message"), { textContent: text, hidden: !text });
  for (const field of /** @type {NodeListOf<HTMLInputElement>} */ ($("controls").querySelectorAll("[type=text]"))) {
    field.ariaInvalid = `${!!isRefusal && state.has(field.name) && state.get(field.name) !== shown?.get(field.name)}`;
  }
}

/** @param {Frame} frame @param {URLSearchParams} shown */
function showFrame(frame, shown) {
  repaint();
  canvases.forEach((canvas, version) => {
    const list = /** @type {Element} */ (canvas.nextElementSibling), rows = frame.numbers[version];
    if (list.children.length !== rows.length) list.replaceChildren(...rows.map(() => copyOf("number")));
    rows.forEach(([name, text], row) => {
      const before = was?.[version]?.[row]?.[1], texts = [name, text, before ? `(was ${before})` : ""];
      list.children[row].querySelectorAll("dt, b, span").forEach((part, index) => setText(part, texts[index]));
    });
  });
  for (const axis of /** @type {const} */ (["x", "y"])) {
    if (menu(axis).dataset.axes !== `${frame.axes}`) menu(axis).replaceChildren(...frame.axes.map(([key, name]) => new Option(name, key)));
    menu(axis).dataset.axes = `${frame.axes}`;
    if (menu(axis).value !== frame[axis]) menu(axis).value = frame[axis];
    parentOf(axis).hidden = !frame[axis];
  }
  setText($("lost"), frame.lost);
  menu("view").value = shown.get("view") ?? setup.views[0][0];
  setText($("caption"), frame.maps.caption);
  setText($("scope"), frame.maps.scope ?? "");
  $("count").textContent = `The numbers are for ${frame.count.toLocaleString("en")} scenario${frame.count === 1 ? "" : "s"} of the sweep.`;
  for (const id of /** @type {const} */ (["run", "replay", "sentence"])) setText($(id), frame[id] ?? "");
  $("sentence").hidden = parentOf("replay").hidden = $("timelines").hidden = !frame.sentence;
  Object.assign($("save-config"), { href: link("config", configOf(shown), { count: frame.count }), download: `${fileName}.json` });
  showControls();
  main.dataset.shown = `${shown}`;
}

function repaint() {
  if (!frame) return;
  paint(canvases, frame.maps, frame.marked);
  $("legend").replaceChildren(...frame.maps.legend.map(([label, fill]) => {
    const item = make("li");
    item.append(make("i", { style: `background:${fill}` }), make("span", { textContent: label }));
    return item;
  }));
}

/** After a click, the page scrolls towards the map's timeline. It passes the map's heading only if too little of the timeline would be
 * in sight. A slider or a key must not move the page.
 * @param {Element} map */
function revealTimeline(map) {
  const leastPx = parseFloat(getComputedStyle($("timelines")).getPropertyValue("--least-in-sight"));
  isAwaitingTimeline = false;
  [...$("maps").children].forEach(one => one.classList.toggle("chosen", one === map));
  const { top, height } = $("timelines").children[0].getBoundingClientRect();
  const toHeadingPx = map.getBoundingClientRect().top - parseFloat(getComputedStyle(map).scrollMarginTop);
  const wantedPx = Math.max(0, top + Math.min(height, innerHeight / 2) - innerHeight);
  scrollBy({ top: Math.max(Math.min(toHeadingPx, wantedPx), top + leastPx - innerHeight) });
}

/** Timelines cost more than maps, so they wait until nothing moves, and come one at a time. The marked version's is first.
 * @param {URLSearchParams} asked */
async function showTimelines(asked) {
  await new Promise(done => setTimeout(done, 150));
  const chosen = Math.max(0, setup.versions.findIndex(({ name }) => name === asked.get("protocol")));
  for (const [index, { name, label }] of [setup.versions[chosen], ...setup.versions.toSpliced(chosen, 1)].entries()) {
    if (isBusy || shown !== asked || !frame?.sentence) return;
    const src = link("timeline", without(asked, "protocol"), { protocol: name }), earlier = $("timelines").children[index];
    if (earlier?.getAttribute("src") !== src) {
      const image = make("img", { src, alt: `Timeline of the marked scenario under ${label}` });
      earlier ? earlier.replaceWith(image) : $("timelines").append(image);
      await image.decode().catch(() => say(`The timeline under ${label} could not be drawn.`));
    }
    if (index === 0 && isAwaitingTimeline && shown === asked) revealTimeline($("maps").children[chosen]);
  }
}

/** @param {string} key */
function addControl(key) {
  const control = /** @type {Control} */ (controls.get(key)), box = copyOf("control");
  const [label, field, choice, slider, note, reset] = /** @type {ControlParts} */ ([...box.children]);
  const input = control.words ? choice : field;
  control.elements = { box, input, slider, note };
  Object.assign(label, { textContent: control.name, htmlFor: key, title: `${key}: ${control.meaning}` });
  Object.assign(input, { id: key, name: key, onchange: () => change({ [key]: input.value.trim() }) });
  Object.assign(reset, { ariaLabel: `Reset ${control.name}`, onclick: () => { change({ [key]: "" }); input.focus(); } });
  if (control.words) {
    choice.append(...control.fixed ? [] : [new Option("varies", "")], ...control.words.map(word => new Option(word)));
    [field, slider].forEach(part => part.remove());
  } else {
    Object.assign(slider, { max: control.steps.length - 1, ariaLabel: control.name });
    slider.oninput = () => change({ [key]: control.steps[Number(slider.value)][1] }, key);
    slider.onpointerdown = () => { [isDragging, lastChange] = [true, noChange]; };
    choice.remove();
  }
  $("controls").append(box);
  [...menu("add").options].find(option => option.value === key)?.remove();
}

function showControls() {
  for (const [key, control] of controls) {
    if (!control.elements && state.has(key)) addControl(key);
    if (!control.elements) continue;
    const { box, input, slider, note } = control.elements;
    const value = state.get(key), text = value ?? control.fixed ?? "";
    box.className = `control ${value !== null ? "changed" : control.fixed ? "" : "varies"}`;
    setText(note, value !== null ? `instead of ${control.own}` : control.fixed ? "" : control.own);
    // Somebody may be typing in the field.
    if (control.text !== text || text && !input.value && document.activeElement !== input) input.value = text;
    control.text = text;
    if (control.words) continue;
    const number = value === null ? control.middle : control.steps.find(([, name]) => name === value)?.[0] ?? frame?.values[key];
    if (number !== undefined) {
      const position = `${Math.max(0, control.steps.findLastIndex(([at]) => at <= number))}`;
      if (slider.value !== position) slider.value = position;
    }
    slider.ariaValueText = text || `varies: ${control.own}`;
  }
  $("reset").toggleAttribute("disabled", changesOf(state).size === 0);
}

/** @param {{name: string, label: string}} version */
function addMap({ name, label }) {
  const map = copyOf("map"), [heading, canvas] = /** @type {[Element, HTMLCanvasElement]} */ ([...map.children]);
  heading.textContent = label;
  canvas.ariaLabel = `Map of ${label}. Arrow keys mark a scenario, and Escape clears the mark.`;
  canvas.onclick = event => {
    isAwaitingTimeline = true;
    mark(name, pointedAt(canvas, event));
  };
  canvas.onkeydown = event => {
    const move = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1], Enter: [0, 0], " ": [0, 0] }[event.key];
    if (event.key === "Escape" && markKeys(state).some(key => state.has(key))) change(noMark());
    if (!move || event.altKey || event.metaKey) return;
    event.preventDefault();
    mark(name, markedPlace(), move);
  };
  canvases.push(canvas);
  $("maps").append(map);
}

/** In fractions of the axes. While a key is held, the state is ahead of the frame. */
function markedPlace() {
  const keys = [frame?.x, frame?.y];
  return (frame?.marked ?? [.5, .5])
    .map((at, axis) => frame?.stops?.[axis].find(([, value]) => value === state.get(`mark.${keys[axis]}`))?.[0] ?? at);
}

/** The value that is nearest to a place, or to a key's step from there. A step always leads on to another value, if there is one.
 * @param {Stop[]} stops @param {number} at @param {number} direction */
function valueNear(stops, at, direction) {
  const ahead = stops.filter(([fraction]) => (fraction - at) * direction > 0);
  /** @param {Stop} stop */
  const distance = ([fraction]) => Math.abs(fraction - at - keyStep * direction);
  return (ahead.length > 0 ? ahead : stops).reduce((best, stop) => distance(stop) < distance(best) ? stop : best)[1];
}

/** Marks a point of the cluster's map by its values, or else the nearest scenario. `move` is the direction of an arrow key.
 * @param {string} protocol @param {number[]} place @param {number[]} [move] */
function mark(protocol, place, move) {
  if (!frame) return;
  const gesture = move && "mark", [right, up] = move ?? [0, 0];
  if (frame.stops) {
    const [x, y] = [valueNear(frame.stops[0], place[0], right), valueNear(frame.stops[1], place[1], up)];
    change({ scenario: "", [`mark.${frame.x}`]: x, [`mark.${frame.y}`]: y, protocol }, gesture);
  } else {
    const moved = [place[0] + keyStep * right, place[1] + keyStep * up];
    change({ ...noMark(), scenario: nearest(dots.subarray(0, frame.count * step), step, moved), protocol }, gesture);
  }
}

document.title = $("title").textContent = setup.title;
menu("add").append(...setup.controls.map(({ key, name }) => new Option(name, key))
  .sort((one, other) => one.text.localeCompare(other.text)));
setup.first.forEach(addControl);
setup.versions.forEach(addMap);
menu("view").append(...setup.views.map(([name, label]) => new Option(label, name)));
menu("view").onchange = () => change({ view: menu("view").value, scenario: "" });
$("add-it").onclick = () => {
  const key = menu("add").value;
  if (!key) return menu("add").focus();
  addControl(key);
  showControls();
  controls.get(key)?.elements?.input.focus();
};
$("reset").onclick = () => change(Object.fromEntries([...changesOf(state).keys()].map(key => [key, ""])));
for (const [axis, other] of /** @type {const} */ ([["x", "y"], ["y", "x"]])) {
  // Choosing the other axis's parameter swaps the two.
  menu(axis).onchange = () => {
    if (frame) change({ [axis]: menu(axis).value, [other]: frame[menu(axis).value === frame[other] ? axis : other] });
  };
}
$("save-png").onclick = () =>
  make("a", { href: picture($("picture"), setup.title, [parentOf("terms").innerText, $("run").textContent]),
    download: `${fileName}.png` }).click();
for (const button of document.querySelectorAll("button")) {
  const source = button.dataset.copy;
  if (!source) continue;
  button.onclick = () => navigator.clipboard.writeText($(source).textContent).then(() => { button.textContent = "Copied"; });
  button.onblur = () => { button.textContent = "Copy"; };
}
onpointerup = onpointercancel = () => {
  if (isDragging) remember();
  [isDragging, lastChange] = [false, noChange];
};
onpopstate = restore;
onpagehide = () => fetch(`leave?tab=${tab}`, { keepalive: true });
onresize = update;
matchMedia("(prefers-color-scheme: dark)").onchange = repaint;
restore();
