// The pointer of the map of one cluster. PointerData.cs writes the data.
/** @typedef {{at: number, words: string, option: string}} AxisPoint */
/** @typedef {{axes: AxisPoint[][], command: string, labels: string[], panels: number[][], rows: string[], texts: string[]}} PointerData */
(() => {
  const script = document.querySelector("script.points"), figure = script?.parentElement;
  if (!script || !figure) return;

  /** @type {PointerData} */
  const data = JSON.parse(script.textContent ?? "");
  const card = Object.assign(document.createElement("div"), { className: "card", role: "status" });
  let point = data.axes.map(axis => axis.length >> 1);

  /** @param {string} tag @param {...(string | Node)} content */
  function make(tag, ...content) {
    const made = document.createElement(tag);
    made.append(...content);
    return made;
  }

  /** One version's result at the point. A text that is left out is that of the point before.
   * @param {number} panel */
  function result(panel) {
    const texts = ["", "", "", ""];
    for (const packed of data.rows[data.panels[panel][point[1]]].split(",").slice(0, point[0] + 1)) {
      packed.split(".").forEach((number, part) => { if (number) texts[part] = data.texts[parseInt(number, 16)]; });
    }
    const [time, outcome, reason, blocked] = texts;
    return [make("b", data.labels[panel]),
      make("span", outcome, time && ` in ${time}`, reason && `, because ${reason}`, blocked && `; writes blocked for ${blocked}`)];
  }

  const frames = [...figure.querySelectorAll(".panel > .frame")].filter(frame => frame instanceof SVGGraphicsElement);

  const isPinned = () => card.classList.contains("pinned");

  function hide() {
    card.remove();
    card.classList.remove("pinned");
    document.querySelectorAll(".point").forEach(mark => mark.remove());
  }

  /** @param {boolean} pinned */
  function show(pinned) {
    hide();
    const [x, y] = data.axes.map((axis, which) => axis[point[which]]);
    // An option stays on one line with its value.
    const command = `${data.command} ${x.option} ${y.option}`.split(/(?<= )(--\S+ \S+)/)
      .map((text, at) => at % 2 ? make("span", text) : text);
    const code = make("code", ...command);
    card.replaceChildren(make("strong", `${x.words}, ${y.words}`), ...data.labels.flatMap((_, panel) => result(panel)), code);
    card.classList.toggle("pinned", pinned);
    script?.before(card);
    code.dispatchEvent(new Event("command-shown", { bubbles: true }));
    for (const frame of frames) {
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

  for (const frame of frames) {
    Object.assign(frame, { tabIndex: 0, role: "application", ariaLabel: "Map. Arrow keys move the point, and Escape hides it." });
    frame.ownerSVGElement?.setAttribute("role", "group");
    frame.onpointermove = event => {
      if (isPinned()) return;
      point = nearest(frame, event);
      show(false);
    };
    frame.onpointerleave = () => { if (!isPinned()) hide(); };
    frame.onclick = event => {
      const isAgain = isPinned() &&  `${point}` === `${nearest(frame, event)}`;
      point = nearest(frame, event);
      show(!isAgain);
      card.scrollIntoView({ block: "nearest" });
    };
    frame.onkeydown = event => {
      if (!moves[event.key] || event.altKey || event.metaKey) return;
      event.preventDefault();
      point = point.map((at, which) => Math.max(0, Math.min(data.axes[which].length - 1, at + moves[event.key][which])));
      show(true);
    };
  }

  // Versions with the same map share a panel, which stays while any of them is switched on.
  document.addEventListener("change", () => {
    const on = [...document.querySelectorAll("input[name=version]:checked")].map(box => box.getAttribute("value"));
    figure.querySelectorAll(".panel[data-versions*='|']").forEach(panel =>
      panel.classList.toggle("off", !panel.getAttribute("data-versions")?.split("|").some(version => on.includes(version))));
  });
  document.addEventListener("keydown", event => { if (event.key === "Escape") hide(); });
  document.addEventListener("pointerdown", event => { if (!event.composedPath().includes(figure)) hide(); });
})();
