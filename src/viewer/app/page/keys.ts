/** The keyboard shortcuts of the page. */
import type { LiveSource } from "../live.ts";
import type { UiState } from "../ui-state.ts";

export interface KeyBinding {
  /** Values of `KeyboardEvent.key`. */
  readonly keys: readonly string[];
  readonly shown: string;
  readonly meaning: string;
  readonly act: (ui: UiState, key: string) => void;
}

/** The number of rows that PageUp and PageDown move. */
const PAGE = 10;

export const KEYS: readonly KeyBinding[] = [
  { keys: ["ArrowDown", "ArrowRight", "j"], shown: "↓ → j", meaning: "next step", act: (v) => v.move(1) },
  { keys: ["ArrowUp", "ArrowLeft", "k"], shown: "↑ ← k", meaning: "previous step", act: (v) => v.move(-1) },
  { keys: ["PageDown"], shown: "PageDown", meaning: `${PAGE} steps forward`, act: (v) => v.move(PAGE) },
  { keys: ["PageUp"], shown: "PageUp", meaning: `${PAGE} steps back`, act: (v) => v.move(-PAGE) },
  { keys: ["Home"], shown: "Home", meaning: "first step", act: (v) => v.move(Number.NEGATIVE_INFINITY) },
  { keys: ["End"], shown: "End", meaning: "last step", act: (v) => v.move(Number.POSITIVE_INFINITY) },
  {
    keys: ["n"],
    shown: "n",
    meaning: "next ★ step (a step that led to the values that were read)",
    act: (v) => v.moveToRelevant(1),
  },
  { keys: ["p"], shown: "p", meaning: "previous ★ step", act: (v) => v.moveToRelevant(-1) },
  {
    keys: ["r"],
    shown: "r",
    meaning: "show only the key steps, or all steps",
    act: (v) => v.showCauseOnly(!v.causeOnly.value),
  },
  {
    keys: ["c"],
    shown: "c",
    meaning: "show only the changed values, or the whole state",
    act: (v) => {
      v.changedOnly.value = !v.changedOnly.value;
    },
  },
  {
    keys: ["/"],
    shown: "/",
    meaning: "search in the state",
    act: () => document.getElementById("state-search")?.focus(),
  },
  {
    keys: ["t"],
    shown: "t",
    meaning: "switch between the light and dark themes",
    act: (v) => {
      const dark =
        v.theme.value === "dark" ||
        (v.theme.value === "system" && matchMedia("(prefers-color-scheme: dark)").matches);
      v.theme.value = dark ? "light" : "dark";
    },
  },
  {
    keys: ["?"],
    shown: "?",
    meaning: "show this help",
    act: (v) => {
      v.helpOpen.value = true;
    },
  },
];

/** The additional keys of a live page. */
export function liveKeys(source: LiveSource): KeyBinding[] {
  return [
    {
      keys: ["1", "2", "3", "4", "5", "6", "7", "8", "9"],
      shown: "1 … 9",
      meaning: "take the step with this number",
      act: (v, key) => {
        if (v.position.value === v.steps.value.length - 1) source.pickListed(Number(key) - 1);
      },
    },
    {
      keys: ["Backspace"],
      shown: "Backspace",
      meaning: "undo the last step",
      act: () => source.back(),
    },
  ];
}

export function listenToKeys(ui: UiState, keys: readonly KeyBinding[]): void {
  const byKey = new Map(keys.flatMap((one) => one.keys.map((key) => [key, one] as const)));
  addEventListener("keydown", (event) => {
    const found = byKey.get(event.key);
    if (found === undefined || event.ctrlKey || event.altKey || event.metaKey) return;
    // Ask the page, because `ui.helpOpen` changes only some time after the dialog has closed.
    if (document.querySelector("dialog[open]") !== null) return;
    if (belongsToFocus(event)) return;
    event.preventDefault();
    found.act(ui, event.key);
  });
}

/** Whether to leave a key to the focused element. Text fields get all keys; sliders and panels get navigation keys. */
function belongsToFocus({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof HTMLElement)) return false;
  if (target instanceof HTMLInputElement && target.type === "checkbox") return false;
  const isLong = key.length > 1;
  if (target instanceof HTMLInputElement && target.type === "range") return isLong;
  if (target.matches("input, select, textarea")) return true;
  return isLong && "ownKeys" in target.dataset;
}
