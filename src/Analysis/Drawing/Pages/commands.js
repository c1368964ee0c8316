
// Puts the real results folder into the page's commands (SweepCommands.cs). It runs before the scripts that read the maps' data.
// If it cannot tell the folder, the commands keep the default one, and fail if that holds another sweep.
"use strict";
(() => {
  const isLocalFile = location.protocol === "file:" && location.host === "";
  const path = isLocalFile ? decoded(location.pathname) : "";
  const isOnWindows = /^\/[A-Za-z]:\//.test(path);
  const folder = /^(.+)\/report\/index\.html$/.exec(isOnWindows ? path.slice(1) : path)?.[1];

  // Invisible characters get lost in a paste. On Windows, cmd or PowerShell expands the others even in double quotes.
  const unsafe = isOnWindows ? /[\p{C}\u00a0"%$`!\u201c-\u201e]/u : /[\p{C}\p{Zl}\p{Zp}\u00a0]/u;
  if (!folder || unsafe.test(folder)) {
    return;
  }

  /** Empty if the path is not UTF-8. @param {string} encoded */
  function decoded(encoded) {
    try {
      return decodeURIComponent(encoded);
    } catch {
      return "";
    }
  }

  /** @param {string} word */
  function quoted(word) {
    if (/^[\p{L}\p{Nd}_./:+-]+$/u.test(word)) {
      return word;
    }
    return isOnWindows ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
  }

  /** @param {string} command @param {string} usual */
  function moved(command, usual) {
    return command.split(" ").map(word => word.startsWith(usual) ? quoted(folder + word.slice(usual.length)) : word).join(" ");
  }

  /** @param {string} text */
  const withRealFolder = text => text.replace(/walsweep \S+ (results\/[\w-]+)\S* --sweep-id .*/, moved);

  for (const element of document.querySelectorAll("code, svg title")) {
    element.textContent = withRealFolder(element.textContent ?? "");
  }
  for (const script of document.querySelectorAll("script.cells, script.points")) {
    const data = JSON.parse(script.textContent ?? "", (_, value) => typeof value === "string" ? withRealFolder(value) : value);
    script.textContent = JSON.stringify(data);
  }
})();
