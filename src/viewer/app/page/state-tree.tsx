/** Shows the state after a step as a tree. Changed values are marked and expanded; the rest is collapsed. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { Itf } from "../../../engine/step/trace.ts";
import { format } from "../../../report/itf.ts";
import { networksIn } from "../../../report/messages.ts";
import { notation } from "../../../report/notation.ts";
import type { UiState } from "../ui-state.ts";
import { changeCount, childrenOf, differencesOf, hasParts, type MarkedChange, matches } from "./changes.ts";

export function StatePanel({ ui }: { readonly ui: UiState }) {
  const step = ui.step.value;
  if (step === null) return null;
  const text = ui.search.value.trim();
  const changedOnly = ui.changedOnly.value;
  // A TLA+ spec often declares its network first, and the messages would push the nodes out of view.
  const last = notation() === undefined ? [] : networksIn(ui.steps.value);
  const all = differencesOf(ui.before.value?.state ?? null, step.state).sort(
    (a, b) => last.indexOf(a.label) - last.indexOf(b.label),
  );
  const shown = all.filter(
    (one) => (!changedOnly || one.mark !== "same") && (text === "" || matches(one, text)),
  );
  const changed = all.reduce((sum, one) => sum + changeCount(one), 0);
  return (
    <section class="panel state" aria-labelledby="state-title">
      <div class="panel-head">
        <h2 id="state-title">
          State {ui.before.value === null ? "at the start" : `after step ${step.step}`}
        </h2>
        <span class="faint">
          {ui.before.value === null ? "" : changed === 0 ? "nothing changed" : `${changed} changed`}
        </span>
      </div>
      <div class="state-tools">
        <label class="search">
          <span class="hidden">Search in the state</span>
          <input
            id="state-search"
            type="search"
            placeholder="Search names and values  ( / )"
            value={ui.search.value}
            onInput={(event) => {
              ui.search.value = event.currentTarget.value;
            }}
          />
        </label>
        <label class="check">
          <input
            type="checkbox"
            checked={changedOnly}
            onChange={(event) => {
              ui.changedOnly.value = event.currentTarget.checked;
            }}
          />
          changes only
        </label>
      </div>
      <div class="tree">
        {shown.map((one) => (
          <Branch
            key={one.label}
            one={one}
            text={text}
            changedOnly={changedOnly}
            node={ui.selectedLane.value}
            depth={0}
          />
        ))}
        {shown.length === 0 && (
          <p class="faint">
            {text === "" ? "This step changes nothing." : `Nothing here contains “${text}”.`}
          </p>
        )}
      </div>
    </section>
  );
}

interface BranchProps {
  readonly one: MarkedChange;
  readonly text: string;
  readonly changedOnly: boolean;
  /** The selected lane. Its values are expanded, and come before those of other nodes. */
  readonly node: string | null;
  readonly depth: number;
}

// Changed values are expanded automatically down to this depth. Deeper values are easier to read on one line.
const DEPTH_MAX = 8;

function Branch({ one, text, changedOnly, node, depth }: BranchProps) {
  const children = hasParts(one.after ?? one.before) ? childrenOf(one) : [];
  const inside = text !== "" && children.some((child) => matches(child, text) && !named(child, text, one));
  const isSelected = depth <= 1 && one.label === node;
  const own = depth === 0 ? children.filter(({ label }) => label === node) : [];
  const automatic = (one.mark === "changed" && depth < DEPTH_MAX) || inside || isSelected || own.length > 0;
  const [chosen, choose] = useState<boolean | null>(null);
  const open = chosen ?? automatic;
  if (children.length === 0 || (one.mark !== "same" && one.mark !== "changed"))
    return <Leaf one={one} text={text} isSelected={isSelected} />;
  const rest = [...new Set([...own, ...children])].filter((child) => !changedOnly || child.mark !== "same");
  const found = inside ? rest.filter((child) => matches(child, text)) : rest;
  // A collapsed branch shows its whole value on one line, so that unchanged values take little room.
  return (
    <details
      class={`branch ${one.mark}${isSelected ? " of-lane" : ""}`}
      open={open}
      onToggle={(event) => {
        if (event.currentTarget.open !== open) choose(event.currentTarget.open);
      }}
    >
      <summary>
        <Name one={one} text={text} />
        {!open && <Value value={one.after ?? one.before} text={text} />}
        {open && one.mark === "changed" && <span class="hidden">, changed</span>}
      </summary>
      {open && (
        <div class="children">
          {found.map((child, at) => (
            <Branch
              key={`${at} ${child.label}`}
              one={child}
              text={text}
              changedOnly={changedOnly}
              node={node}
              depth={depth + 1}
            />
          ))}
        </div>
      )}
    </details>
  );
}

/** Whether a child matches the search text only because its parent's path does. */
function named(child: MarkedChange, text: string, parent: MarkedChange): boolean {
  return (
    parent.path.toLowerCase().includes(text.toLowerCase()) && !matches({ ...child, path: child.label }, text)
  );
}

function Leaf({
  one,
  text,
  isSelected,
}: Pick<BranchProps, "one" | "text"> & { readonly isSelected: boolean }) {
  return (
    <div class={`leaf ${one.mark}${isSelected ? " of-lane" : ""}`}>
      <Name one={one} text={text} />
      <Change before={one.before} after={one.after} same={one.mark === "same"} text={text} />
    </div>
  );
}

interface ChangeProps {
  readonly before: Itf | undefined;
  readonly after: Itf | undefined;
  readonly same: boolean;
  readonly text?: string;
}

/** Shows a value, or its old and new version. Uses <del> and <ins>, which work without colour and in screen readers. */
export function Change({ before, after, same, text = "" }: ChangeProps) {
  if (same) return <Value value={after} text={text} />;
  return (
    <span class="change">
      {before !== undefined && (
        <del>
          <Value value={before} text={text} />
        </del>
      )}
      {before !== undefined && after !== undefined && (
        <span class="to" aria-hidden="true">
          {" → "}
        </span>
      )}
      {after !== undefined && (
        <ins>
          <Value value={after} text={text} />
        </ins>
      )}
    </span>
  );
}

function Name({ one, text }: { readonly one: MarkedChange; readonly text: string }) {
  if (one.label === "") return null;
  return (
    <span class="name" title={one.path}>
      {marked(one.label, text)}
    </span>
  );
}

function Value({ value, text }: { readonly value: Itf | undefined; readonly text: string }) {
  return <span class="value">{value !== undefined && marked(format(value), text)}</span>;
}

/** Renders `of` with each occurrence of the search text highlighted. */
function marked(of: string, text: string): ComponentChildren {
  if (text === "") return of;
  const parts: ComponentChildren[] = [];
  const lower = of.toLowerCase();
  const wanted = text.toLowerCase();
  let from = 0;
  for (let at = lower.indexOf(wanted); at >= 0; at = lower.indexOf(wanted, from)) {
    parts.push(of.slice(from, at), <mark>{of.slice(at, at + text.length)}</mark>);
    from = at + text.length;
  }
  return [...parts, of.slice(from)];
}
