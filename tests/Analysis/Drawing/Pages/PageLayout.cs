namespace WalSweep.Tests.Analysis.Pages;

/// <summary>Measures an open page, and describes each fault of its layout.</summary>
internal static class PageLayout
{
    /// <summary>
    /// Labels that overlap or touch, text that is clipped, covered or cut short, words that break in a table, and a page that is wider
    /// than its window.
    /// </summary>
    internal static async Task<string[]> FaultsAsync(OpenPage opened) => await opened.Page.EvaluateAsync<string[]>("""
        () => {
          scrollTo(0, 0);
          const root = document.documentElement;
          const faults = root.scrollWidth > root.clientWidth ? [`overflow: the page is ${root.scrollWidth} px wide`] : [];
          const labels = [];
          const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
          while (walker.nextNode()) {
            const [node, parent] = [walker.currentNode, walker.currentNode.parentElement];
            if (!node.data.trim() || !parent.checkVisibility() || parent.closest("title, desc, .unseen, .skip, #tip")
                || parent.matches("details:not([open])")) {
              continue;
            }
            const svg = parent.closest("svg");
            const name = `"${node.data.trim()}" in ${(svg ?? parent.closest("[id]"))?.id ?? "the header"}`;
            let frame = svg ?? parent;
            while (!svg && frame !== root && getComputedStyle(frame).overflowX === "visible") {
              frame = frame.parentElement;
            }
            const scrolls = !svg && ["auto", "scroll"].includes(getComputedStyle(frame).overflowX);
            const room = frame.getBoundingClientRect();
            const range = document.createRange();
            range.selectNode(node);
            for (const box of svg ? [parent.getBoundingClientRect()] : range.getClientRects()) {
              if (!scrolls && (box.left < room.left - 1 || box.right > room.right + 1 || box.top < room.top - 1
                  || box.bottom > room.bottom + 1) || svg && node.data.endsWith("…")) {
                faults.push(`clipped: ${name}`);
              }
              // A cell's tint is drawn after the label to its left, and would hide the end of a long one.
              const hides = tint => {
                const over = tint.getBoundingClientRect(), middle = (box.top + box.bottom) / 2;
                const isLater = parent.compareDocumentPosition(tint) & Node.DOCUMENT_POSITION_FOLLOWING;
                return isLater && over.left < box.right && box.left < over.right && over.top < middle && middle < over.bottom;
              };
              if (svg && [...svg.querySelectorAll(".deck-best, .deck-worst")].some(hides)) {
                faults.push(`covered: ${name}`);
              }
              // The upright box of a slanted name says little. ClusterMapTests and RegionSlideTests keep those apart.
              if (parent.matches(".edge-name, [transform^=matrix]:not([transform^='matrix(0 '], [transform^='matrix(1 '])")) {
                continue;
              }
              // A box has blank space above and below its letters. Labels of a figure need a gap, or they read as one word.
              const isTurned = parent.matches("[transform*=rotate], [transform^='matrix(0 ']");
              const [x, y] = isTurned ? [0.15 * box.width, -1] : [svg ? -1 : 0.5, 0.15 * box.height];
              labels.push({ name, node, left: box.left + x, right: box.right - x, top: box.top + y, bottom: box.bottom - y });
            }
            for (const { 0: word, index } of parent.closest("th, td") ? node.data.matchAll(/\w+/g) : []) {
              range.setStart(node, index);
              range.setEnd(node, index + word.length);
              if (range.getClientRects().length > 1) {
                faults.push(`broken word: ${word} of ${name}`);
              }
            }
          }
          labels.sort((one, other) => one.top - other.top).forEach((one, index) => {
            for (let next = index + 1; labels[next]?.top < one.bottom; next++) {
              const other = labels[next];
              if (one.node !== other.node && one.left < other.right && other.left < one.right) {
                faults.push(`overlap: ${one.name} and ${other.name}`);
              }
            }
          });
          return labels.length > 20 ? faults : ["the page has no text to measure"];
        }
        """);

    /// <summary>
    /// Points at the middle and two corners of every visible map. The card must be five lines and a command, of which a few may wrap,
    /// and lie within the window.
    /// </summary>
    internal static async Task<string[]> CardFaultsAsync(OpenPage opened) => await opened.Page.EvaluateAsync<string[]>("""
        () => {
          const [root, card, faults] = [document.documentElement, document.getElementById("tip"), new Set()];
          const mostPx = root.clientWidth > 600 ? 210 : 260;
          for (const map of [...document.querySelectorAll(".grid[tabindex]")].filter(map => map.checkVisibility())) {
            map.scrollIntoView({ block: "center", inline: "center" });
            const [at, name] = [map.getBoundingClientRect(), map.closest("svg").id];
            for (const [x, y] of [[0.5, 0.5], [0.01, 0.99], [0.99, 0.01]]) {
              map.dispatchEvent(new PointerEvent("pointermove", { clientX: at.left + x * at.width, clientY: at.top + y * at.height }));
              const box = card.getBoundingClientRect();
              if (card.hidden) {
                faults.add(`no card: ${name}`);
              }
              if (box.height > mostPx || card.children.length > 6) {
                faults.add(`large card: ${name}, ${Math.round(box.height)} px`);
              }
              if (box.left < 0 || box.top < 0 || box.right > root.clientWidth || box.bottom > innerHeight
                  || card.scrollWidth > card.clientWidth) {
                faults.add(`card outside: ${name}`);
              }
            }
            map.dispatchEvent(new PointerEvent("pointerleave"));
          }
          return [...faults];
        }
        """);
}
