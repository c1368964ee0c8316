
// What the page does when somebody points at a map or turns a switch. Without it everything but these two is there.
/** @typedef {{label: string, isChoice: boolean, edges: string[]}} GridAxis */
/** @typedef {{label: string, before: string, after: string, typed: boolean, joins: boolean, otherwise: string}} Field */
/** @typedef {{name: string, none: string, x: GridAxis, y: GridAxis, fields: Field[], cells: (string | 0)[], texts: string[]}} Grid */
"use strict";
(() => {
  const svgNames = "http://www.w3.org/2000/svg";
  const tip = /** @type {HTMLElement} */ (document.getElementById("tip"));
  const said = /** @type {HTMLElement} */ (document.getElementById("said"));
  /** @type {{rect: Element, column: number, row: number} | null} */
  let shown = null;
  let isPinned = false;

  /** @param {string} name @param {string} text @param {string} [styleClass] */
  function element(name, text, styleClass) {
    const made = document.createElement(name);
    made.textContent = text;
    if (styleClass) {
      made.className = styleClass;
    }
    return made;
  }

  /** Puts a button beside a command. If the browser refuses the clipboard, it selects the command. @param {Element} code */
  function addCopyButton(code) {
    const button = element("button", "Copy", "copy");
    const row = element("span", "", "copyable");
    button.addEventListener("click", async () => {
      try {
        await navigator.clipboard.writeText(code.textContent ?? "");
        button.textContent = said.textContent = "Copied";
        setTimeout(() => { button.textContent = "Copy"; }, 2000);
      } catch {
        getSelection()?.selectAllChildren(code);
      }
    });
    code.replaceWith(row);
    row.append(code, button);
  }

  // A value as CellNotesWriter packs it.
  /** @param {string} value @param {string[]} texts */
  function unpack(value, texts) {
    const [, grouped, count, text] = /^(G?)([^.]*)\.?(.*)$/.exec(value) ?? [];
    const number = count ? parseInt(count, 36).toLocaleString("en-US", { useGrouping: grouped !== "" }) : "";
    return number + (text ? texts[parseInt(text, 36)] : "");
  }

  // The lines of a cell: the map's name, where the cell lies, and its values by field.
  /** @param {Grid} grid @param {number} column @param {number} row */
  function linesOf(grid, column, row) {
    /** @param {GridAxis} axis @param {number} cell */
    const range = (axis, cell) => `${axis.label} ${axis.isChoice ? axis.edges[cell] : `${axis.edges[cell]} – ${axis.edges[cell + 1]}`}`;
    const packed = grid.cells[row * (grid.x.edges.length - 1) + column];
    const values = packed === 0 ? null : packed.split(",").map(value => unpack(value, grid.texts));
    /** @param {Field} field @param {string} value */
    const told = (field, value) =>
      value ? { ...field, value: field.before + value + field.after } : { ...field, value: field.otherwise, typed: false };
    const fields = values ? grid.fields.map((field, i) => told(field, values[i])).filter(field => field.value !== "") : [];
    // An axis of a single cell is there for the map's sake and tells nothing.
    const where = [grid.x, grid.y].flatMap((axis, which) => axis.edges.length > 2 ? range(axis, [column, row][which]) : []);
    return { name: grid.name, where, fields, none: values ? "" : grid.none };
  }

  // The heading, the place, and the fields, of which some share a line. A line wraps only between its parts.
  /** @param {ReturnType<typeof linesOf>} lines */
  function fill(lines) {
    /** @param {...Node} parts */
    const line = (...parts) => {
      const made = element("p", "");
      made.append(...parts);
      return made;
    };
    const card = [line(element("strong", lines.name)), line(...lines.where.map(text => element("span", text, "where")))];
    let last = card[0];
    for (const field of lines.fields) {
      const part = element(field.typed ? "code" : "span", "");
      if (field.typed) {
        // An option stays on one line with its value.
        part.append(...field.value.split(/(?<= )(--\S+ \S+)/).map((text, index) => index % 2 ? element("span", text) : text));
      } else {
        part.append(element("span", field.label, "label"), " ", element("b", field.value));
      }
      if (!field.joins) {
        card.push(last = line());
      }
      last.append(part);
    }
    tip.replaceChildren(...card, ...lines.none ? [line(element("span", lines.none))] : []);
    tip.querySelectorAll("code").forEach(addCopyButton);
  }

  /** @param {Element} rect @param {Grid} grid @param {number} column @param {number} row */
  function boxOf(rect, grid, column, row) {
    const all = rect.getBoundingClientRect();
    const width = all.width / (grid.x.edges.length - 1);
    const height = all.height / (grid.y.edges.length - 1);
    return { left: all.left + column * width, top: all.bottom - (row + 1) * height, width, height };
  }

  // Beside the cell where there is room, else below or above it; never beyond the window, so that the page does not grow.
  /** @param {ReturnType<typeof boxOf>} cell */
  function place(cell) {
    const gap = 12;
    const room = document.documentElement.clientWidth;
    const { width, height } = tip.getBoundingClientRect();
    const right = cell.left + cell.width + gap;
    const left = cell.left - gap - width;
    const isBeside = right + width <= room - 4 || left >= 4;
    const below = cell.top + cell.height + gap;
    let x = right + width <= room - 4 ? right : left;
    let y = cell.top;
    if (!isBeside) {
      x = Math.max(4, Math.min(cell.left, room - width - 4));
      y = below + height <= window.innerHeight - 4 ? below : cell.top - gap - height;
    }
    y = Math.max(4, Math.min(y, window.innerHeight - height - 4));
    tip.style.left = `${x + window.scrollX}px`;
    tip.style.top = `${y + window.scrollY}px`;
  }

  /** @param {Element} rect @param {Grid} grid @param {number} column @param {number} row */
  function markCell(rect, grid, column, row) {
    document.querySelectorAll(".cursor").forEach(mark => mark.remove());
    /** @param {string} name */
    const number = name => Number(rect.getAttribute(name));
    const width = number("width") / (grid.x.edges.length - 1);
    const height = number("height") / (grid.y.edges.length - 1);
    for (const styleClass of ["cursor around", "cursor"]) {
      const mark = document.createElementNS(svgNames, "rect");
      mark.setAttribute("class", styleClass);
      mark.setAttribute("x", `${number("x") + column * width}`);
      mark.setAttribute("y", `${number("y") + number("height") - (row + 1) * height}`);
      mark.setAttribute("width", `${width}`);
      mark.setAttribute("height", `${height}`);
      rect.before(mark);
    }
  }

  /** @param {Element} rect @param {Grid} grid @param {number} column @param {number} row */
  function show(rect, grid, column, row) {
    if (shown && !tip.hidden && shown.rect === rect && shown.column === column && shown.row === row) {
      return;
    }
    shown = { rect, column, row };
    fill(linesOf(grid, column, row));
    tip.hidden = false;
    markCell(rect, grid, column, row);
    place(boxOf(rect, grid, column, row));
  }

  /** @param {boolean} on */
  function pin(on) {
    isPinned = on;
    tip.classList.toggle("pinned", on);
  }

  function hide() {
    pin(false);
    tip.hidden = true;
    document.querySelectorAll(".cursor").forEach(mark => mark.remove());
  }

  /** @param {Grid} grid @param {number} column @param {number} row */
  function say(grid, column, row) {
    const lines = linesOf(grid, column, row);
    said.textContent = [lines.name, ...lines.where, lines.none, ...lines.fields.map(field => `${field.label} ${field.value}`)]
      .filter(text => text).join(", ");
  }

  /** @param {Element} rect @param {Grid} grid @param {MouseEvent} event */
  function cellAt(rect, grid, event) {
    const all = rect.getBoundingClientRect();
    /** @param {number} value @param {number} count */
    const clamp = (value, count) => Math.max(0, Math.min(count - 1, Math.floor(value * count)));
    return [clamp((event.clientX - all.left) / all.width, grid.x.edges.length - 1),
      clamp((all.bottom - event.clientY) / all.height, grid.y.edges.length - 1)];
  }

  /** @param {SVGElement} rect @param {Grid} grid */
  function follow(rect, grid) {
    const columns = grid.x.edges.length - 1;
    const rows = grid.y.edges.length - 1;
    let [column, row] = [columns >> 1, rows >> 1];
    /** @type {Record<string, () => number[]>} */
    const steps = {
      ArrowLeft: () => [column - 1, row], ArrowRight: () => [column + 1, row],
      ArrowUp: () => [column, row + 1], ArrowDown: () => [column, row - 1],
      Home: () => [0, row], End: () => [columns - 1, row], PageUp: () => [column, rows - 1], PageDown: () => [column, 0],
    };
    const showHere = () => {
      show(rect, grid, column, row);
      say(grid, column, row);
    };
    rect.setAttribute("tabindex", "0");
    rect.setAttribute("role", "application");
    rect.setAttribute("aria-label", `Map of ${grid.name}: ${grid.x.label} by ${grid.y.label}. `
      + "Arrow keys move between cells. Enter pins the details, and Escape closes them.");
    rect.addEventListener("pointermove", event => {
      if (!isPinned) {
        [column, row] = cellAt(rect, grid, event);
        show(rect, grid, column, row);
      }
    });
    rect.addEventListener("pointerleave", event => {
      if (!isPinned && event.pointerType !== "touch" && !rect.matches(":focus-visible")) {
        hide();
      }
    });
    rect.addEventListener("click", event => {
      const before = shown;
      [column, row] = cellAt(rect, grid, event);
      const again = isPinned && before?.rect === rect && before.column === column && before.row === row;
      show(rect, grid, column, row);
      pin(!again);
    });
    rect.addEventListener("focus", () => {
      if (rect.matches(":focus-visible")) {
        pin(false);
        showHere();
      }
    });
    rect.addEventListener("blur", () => {
      if (!isPinned) {
        hide();
      }
    });
    rect.addEventListener("keydown", event => {
      if (event.key === "Enter") {
        showHere();
        pin(!isPinned);
      } else if (steps[event.key] && !event.altKey && !event.ctrlKey && !event.metaKey) {
        const [x, y] = steps[event.key]();
        column = Math.max(0, Math.min(columns - 1, x));
        row = Math.max(0, Math.min(rows - 1, y));
        pin(false);
        showHere();
        event.preventDefault();
      }
    });
  }

  /** @param {HTMLInputElement[]} boxes */
  function showVersions(boxes) {
    const on = new Set(boxes.filter(box => box.checked).map(box => box.value));
    // One at least stays, or there would be nothing to see.
    boxes.forEach(box => { box.disabled = on.size === 1 && box.checked; });
    document.querySelectorAll("[data-versions]").forEach(part =>
      part.classList.toggle("off", !part.getAttribute("data-versions")?.split(" ").every(version => on.has(version))));
    hide();
  }

  // The dark style has its condition as an attribute; a switch overrules it. Paper stays light.
  /** @param {HTMLStyleElement} dark @param {string} system @param {string} choice */
  function switchTheme(dark, system, choice) {
    dark.media = { light: "not all", dark: "screen" }[choice] ?? system;
  }

  /** A browser may refuse storage to a local file. The theme then lasts until the page is left. @param {() => void} use */
  function withStorage(use) {
    try {
      use();
    } catch (failure) {
      if (!(failure instanceof DOMException)) {
        throw failure;
      }
    }
  }

  document.querySelectorAll("figure").forEach(figure => {
    /** @type {{grids: Omit<Grid, "texts">[], texts: string[]}} */
    const data = JSON.parse(figure.querySelector("script.cells")?.textContent ?? '{"grids":[]}');
    const grids = data.grids.map(grid => ({ ...grid, texts: data.texts }));
    if (grids.length > 0) {
      const rects = /** @type {NodeListOf<SVGElement>} */ (figure.querySelectorAll(".grid"));
      rects.forEach(rect => follow(rect, grids[Number(rect.getAttribute("data-grid"))]));
      // A picture has no parts that could be reached; a group has.
      figure.querySelectorAll("svg").forEach(svg => svg.setAttribute("role", "group"));
    }
  });

  /** @param {string} name */
  const inputs = name => [...document.querySelectorAll("input")].filter(input => input.name === name);
  const boxes = inputs("version");
  boxes.forEach(box => box.addEventListener("change", () => showVersions(boxes)));
  const dark = /** @type {HTMLStyleElement} */ (document.getElementById("dark"));
  const system = dark.media;
  const themeKey = "walsweep-theme";
  inputs("theme").forEach(choice => choice.addEventListener("change", () => {
    switchTheme(dark, system, choice.value);
    withStorage(() => localStorage.setItem(themeKey, choice.value));
  }));
  withStorage(() => {
    const stored = inputs("theme").find(choice => choice.value === localStorage.getItem(themeKey));
    if (stored) {
      stored.checked = true;
      switchTheme(dark, system, stored.value);
    }
  });
  document.addEventListener("keydown", event => {
    if (event.key === "Escape") {
      hide();
    }
  });
  document.addEventListener("pointerdown", event => {
    const target = /** @type {Element} */ (event.target);
    if (!tip.contains(target) && !target.closest(".grid")) {
      hide();
    }
  });
  document.querySelectorAll("dd > code, .recommendation > code").forEach(addCopyButton);
  // The map of one cluster announces the command of each card.
  document.addEventListener("command-shown", event => addCopyButton(/** @type {Element} */ (event.target)));
  document.querySelector(".controls")?.removeAttribute("hidden");
  document.documentElement.classList.add("live");
})();
