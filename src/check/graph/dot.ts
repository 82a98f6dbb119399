/**
 * Formats a state graph for Graphviz. A node's label shows the state's number, and how the state differs from its
 * parent in the search. An initial state is shown in full. The tooltip, which SVG displays, has the whole state. No
 * information is conveyed by colour alone.
 */

import { plural } from "../../base/text/layout.ts";
import { printable } from "../../base/text/printable.ts";
import type { ItfState } from "../../engine/step/trace.ts";
import { changesOf } from "../../report/changes.ts";
import { format } from "../../report/itf.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { changeText } from "../../report/text/trace-text.ts";
import type { ExploredGraph, GraphState, GraphStep } from "./graph.ts";

export type DotRun = Pick<RunInfo, "spec" | "file" | "parameters" | "version" | "networks">;

export function dotGraph(run: DotRun, graph: ExploredGraph): string {
  const outside = graph.states.filter(({ unexplored }) => unexplored === "constraint").length;
  const unexpanded = graph.states.filter(({ unexplored }) => unexplored === "depth").length;
  const parameters = Object.entries(run.parameters).map(([name, value]) => `${name}=${value}`);
  const comment = [
    `${run.spec} (${run.file}) ${parameters.join(" ")}`.trim(),
    `${plural(graph.states.length - outside, "state")} and ${plural(graph.steps.length, "step")}, by dscheck ${run.version}. Symmetry is not used: every permutation`,
    "of interchangeable ids is a separate state, as with --no-symmetry.",
    ...(outside === 0
      ? []
      : [`Dotted (not explored): ${plural(outside, "more state")} that a constraint excludes.`]),
    ...(unexpanded === 0 ? [] : [`Dotted (not explored): ${plural(unexpanded, "state")} at --max-depth.`]),
  ];
  return [
    ...comment.map((line) => `// ${printable(line).replaceAll(/\s+/g, " ")}`),
    `digraph "${escaped(run.spec)}" {`,
    '  node [shape=box, style="rounded", fontname="monospace", fontsize=10];',
    '  edge [fontname="sans-serif", fontsize=9];',
    ...graph.states.map((state) => nodeLine(state, graph, run)),
    ...graph.steps.map(edgeLine),
    "}",
    "",
  ].join("\n");
}

function nodeLine(state: GraphState, graph: ExploredGraph, run: DotRun): string {
  const lines = [heading(state), ...labelLines(state, graph, run)];
  const attributes = [
    // In DOT, \l ends a left-aligned line.
    `label="${lines.map((line) => escaped(line)).join("\\l")}\\l"`,
    `tooltip="${stateLines(state.state).map(escaped).join("\\n")}"`,
    ...looks(state),
  ];
  return `  ${state.number} [${attributes.join(", ")}];`;
}

/** Returns a text such as `7 deadlock, violates Agreement(n1)`. */
function heading(state: GraphState): string {
  const marks = [
    state.initial ? "initial" : "",
    state.final ? "final" : "",
    state.cut ? "bound reached" : "",
    state.deadlock ? "deadlock" : "",
    state.unexplored === "constraint" ? "outside a constraint" : "",
    state.unexplored === "depth" ? "not explored" : "",
    ...state.violated.map((what) => `violates ${what}`),
  ].filter((mark) => mark !== "");
  return `${state.number}${marks.length === 0 ? "" : ` ${marks.join(", ")}`}`;
}

function labelLines(state: GraphState, { states }: ExploredGraph, { networks }: DotRun): string[] {
  if (state.from === null) return stateLines(state.state).map(shortened);
  const changes = changesOf(states[state.from - 1].state, state.state, networks);
  return changes.map((change) => shortened(`${change.path}: ${changeText(change)}`));
}

function stateLines(state: ItfState): string[] {
  return Object.entries(state).map(([name, value]) => `${name}: ${format(value)}`);
}

function looks(state: GraphState): string[] {
  const styles = ["rounded"];
  if (state.initial) styles.push("bold");
  if (state.unexplored !== null) styles.push("dotted");
  if (state.violated.length > 0 || state.deadlock) styles.push("filled");
  const found: string[] = [];
  if (styles.length > 1) found.push(`style="${styles.join(",")}"`);
  if (state.violated.length > 0) found.push('color="#b00020"', 'fillcolor="#ffd6d6"');
  else if (state.deadlock) found.push('color="#8a5a00"', 'fillcolor="#ffe8c2"');
  if (state.final) found.push("peripheries=2");
  return found;
}

function edgeLine({ from, to, action, fault, violated }: GraphStep): string {
  const label = [action, ...violated.map((what) => `violates ${what}`)].map(escaped).join("\\n");
  const attributes = [`label="${label}"`];
  if (fault) attributes.push("style=dashed");
  if (violated.length > 0) attributes.push('color="#b00020"', 'fontcolor="#b00020"');
  return `  ${from} -> ${to} [${attributes.join(", ")}];`;
}

const LINE_MAX = 60;

function shortened(line: string): string {
  const letters = [...line];
  return letters.length <= LINE_MAX ? line : `${letters.slice(0, LINE_MAX - 3).join("")}...`;
}

/** Escapes text for a quoted DOT string, in which Graphviz would expand sequences such as \N and HTML entities. */
function escaped(text: string): string {
  return printable(text)
    .replaceAll(/\s/g, " ")
    .replaceAll("\\", "\\\\")
    .replaceAll('"', '\\"')
    .replaceAll(/&(?=#?\w+;)/g, "&amp;");
}
