// Types for explore.js. Explorer.cs and Controls.cs write the data.
import type { Maps } from "./maps.js";

export type Values = Record<string, string | number>;

/** The rows below each version's map. */
export type Numbers = [name: string, text: string][][];

export type Stop = [fraction: number, value: string];

export interface Setup {
  name: string;
  title: string;
  most: number;
  views: [name: string, label: string][];
  versions: { name: string; label: string }[];
  controls: Control[];
  first: string[];
}

/** A choice of words, or a slider. The page adds `elements` and `text` when it shows the control. */
export type Control = {
  key: string;
  name: string;
  meaning: string;
  own: string;
  fixed: string | null;
  elements?: { box: Element; input: HTMLInputElement | HTMLSelectElement; slider: HTMLInputElement; note: Element };
  text?: string;
} & ({ words: string[] } | { words: null; steps: [value: number, text: string][]; middle: number });

/** The children of the control template in explore.html. */
export type ControlParts = [HTMLLabelElement, HTMLInputElement, HTMLSelectElement, HTMLInputElement, HTMLElement, HTMLButtonElement];

export interface Frame {
  count: number;
  x: string;
  y: string;
  axes: [key: string, label: string][];
  /** Where a mark can be along each axis of the map of one cluster. Null in a view of all scenarios. */
  stops: Stop[][] | null;
  maps: Maps;
  numbers: Numbers;
  lost: string;
  values: Record<string, number | undefined>;
  warnings: string[];
  run: string;
  marked?: number[] | null;
  sentence?: string;
  replay?: string;
}
