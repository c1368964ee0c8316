// The switches and the pointer of the map of one cluster. PointerData.cs writes the data.
/** @typedef {{at: number, words: string, option: string}} AxisPoint */
/** @typedef {{command: string, retention: string, labels: string[], panels: number[][]}} View */
/** @typedef {{axes: AxisPoint[][], shown: number[][], views: View[], rows: string[], texts: string[]}} PointerData */
(() => {
  const script = document.querySelector("script.points"), figure = script?.parentElement;
  if (!script || !figure) return;

  /** @type {PointerData} */
  const data = JSON.parse(script.textContent ?? "");
  const views = [...figure.querySelectorAll("[data-view]")];
  const card = Object.assign(document.createElement("div"), { className: "card", role: "status" });
  let point = data.axes.map(axis => axis.length >> 1);
  // How far along its row the pointed map lies, from 0 to 1. This tells the retention where several are side by side.
  let along = 0;

  /** @param {string} tag @param {...(string | Node)} content */
  function make(tag, ...content) {
    const made = document.createElement(tag);
    made.append(...content);
    return made;
  }

  /** One version's result at the point. A text that is left out is that of the point before.
   * @param {View} view @param {number} panel */
  function result(view, panel) {
    const texts = ["", "", "", ""];
    for (const packed of data.rows[view.panels[panel][point[1]]].split(",").slice(0, point[0] + 1)) {
      packed.split(".").forEach((number, part) => { if (number) texts[part] = data.texts[parseInt(number, 16)]; });
    }
    const [time, outcome, reason, blocked] = texts;
    return [make("b", view.labels[panel]),
      make("span", outcome, time && ` in ${time}`, reason && `, because ${reason}`, blocked && `; writes blocked for ${blocked}`)];
  }

  /** @param {Element} parent @returns {SVGGraphicsElement[]} */
  const framesIn = parent => [...parent.querySelectorAll(".panel > .frame")].filter(frame => frame instanceof SVGGraphicsElement);

  const isPinned = () => card.classList.contains("pinned");

  function hide() {
    card.remove();
    card.classList.remove("pinned");
    document.querySelectorAll(".point").forEach(mark => mark.remove());
  }

  /** @param {boolean} pinned */
  function show(pinned) {
    hide();
    const index = views.findIndex(view => !view.hasAttribute("hidden")), shown = data.shown[index];
    const view = data.views[shown[Math.floor(along * shown.length)]], kept = shown.length > 1 ? `, retention ${view.retention}` : "";
    const [x, y] = data.axes.map((axis, which) => axis[point[which]]);
    // An option stays on one line with its value.
    const command = `${view.command} ${x.option} ${y.option}`.split(/(--at \S+)/).map((text, at) => at % 2 ? make("span", text) : text);
    card.replaceChildren(make("strong", `${x.words}, ${y.words}${kept}`), ...view.labels.flatMap((_, panel) => result(view, panel)),
      make("code", ...command));
    card.classList.toggle("pinned", pinned);
    views[index].append(card);
    for (const frame of framesIn(views[index])) {
      const box = frame.getBBox(), mark = document.createElementNS("http://www.w3.org/2000/svg", "circle");
      const attributes = { class: "point", r: 4, cx: box.x + x.at * box.width, cy: box.y + (1 - y.at) * box.height };
      Object.entries(attributes).forEach(([name, value]) => mark.setAttribute(name, `${value}`));
      frame.after(mark);
    }
  }

  /** @param {Element} frame @param {MouseEvent} event */
  function nearest(frame, event) {
    const box = frame.getBoundingClientRect();
    return [(event.clientX - box.left) / box.width, (box.bottom - event.clientY) / box.height].map((at, which) => {
      const distances = data.axes[which].map(one => Math.abs(one.at - at));
      return distances.indexOf(Math.min(...distances));
    });
  }

  /** @type {Record<string, number[]>} */
  const moves = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, 1], ArrowDown: [0, -1], Enter: [0, 0] };

  for (const frame of framesIn(figure)) {
    Object.assign(frame, { tabIndex: 0, role: "application", ariaLabel: "Map. Arrow keys move the point, and Escape hides it." });
    frame.ownerSVGElement?.setAttribute("role", "group");
    const row = framesIn(frame.ownerSVGElement ?? figure), place = (row.indexOf(frame) + .5) / row.length;
    frame.onpointermove = event => {
      if (isPinned()) return;
      [point, along] = [nearest(frame, event), place];
      show(false);
    };
    frame.onpointerleave = () => { if (!isPinned()) hide(); };
    frame.onclick = event => {
      const isAgain = isPinned() && along === place && `${point}` === `${nearest(frame, event)}`;
      [point, along] = [nearest(frame, event), place];
      show(!isAgain);
      card.scrollIntoView({ block: "nearest" });
    };
    frame.onkeydown = event => {
      if (!moves[event.key] || event.altKey || event.metaKey) return;
      event.preventDefault();
      along = place;
      point = point.map((at, which) => Math.max(0, Math.min(data.axes[which].length - 1, at + moves[event.key][which])));
      show(true);
    };
  }

  figure.querySelector(".switches")?.removeAttribute("hidden");
  figure.addEventListener("change", () => {
    const chosen = [...figure.querySelectorAll(".switches :checked")].map(input => input.getAttribute("value")).join("|");
    views.forEach(view => view.toggleAttribute("hidden", view.getAttribute("data-view") !== chosen));
    if (isPinned()) show(true);
  });
  // Versions with the same map share a panel, which stays while any of them is switched on.
  document.addEventListener("change", () => {
    const on = [...document.querySelectorAll("input[name=version]:checked")].map(box => box.getAttribute("value"));
    figure.querySelectorAll(".panel[data-versions*='|']").forEach(panel =>
      panel.classList.toggle("off", !panel.getAttribute("data-versions")?.split("|").some(version => on.includes(version))));
  });
  document.addEventListener("keydown", event => { if (event.key === "Escape") hide(); });
  document.addEventListener("pointerdown", event => { if (!event.composedPath().includes(figure)) hide(); });
})();
