/** Writes the states of the ordered search in the formats of TLC's `-dump`. States are numbered from 1. */

import type { Dump, WriteText } from "../../spec/model/ordered.ts";
import type { TlaModel } from "../model/tla-model.ts";
import type { Program } from "../program.ts";
import { quoted, textOf } from "../values/text.ts";
import type { SeenState } from "./seen.ts";
import { callOf } from "./trace.ts";

const HEADER = `strict digraph DiskGraph {
node [shape=box,style=rounded]
edge [colorscheme="paired12"]
nodesep=0.35;
subgraph cluster_graph {
color="white";
`;

export class StateDump {
  readonly #tla: TlaModel;
  readonly #dot: Dump["dot"];
  readonly #write: WriteText;
  /** Each state's number in the dump. A state outside the constraints has no stored SeenState, so its text is the key. */
  readonly #numbers = new Map<SeenState | string, number>();
  readonly #colours = new Map<string, number>();
  readonly #ranks: string[] = [];

  constructor(tla: TlaModel, dot: Dump["dot"], write: WriteText) {
    this.#tla = tla;
    this.#dot = dot;
    this.#write = write;
    if (dot !== null) write(HEADER);
  }

  /** Writes a state and the step to it. `stored` is null if the state is outside the constraints. */
  add(node: SeenState, stored: SeenState | null): void {
    const { parent, move, level } = node;
    if (stored === null && (parent === null || !this.#dot?.includes("constrained"))) return;
    const key = stored ?? stateText(this.#tla.program, node);
    const known = this.#numbers.get(key);
    const number = known ?? this.#numbers.set(key, this.#numbers.size + 1).size;
    if (this.#dot !== null && move !== null) {
      const { name, text } = callOf(this.#tla, move);
      // The scheme has 12 colours, and TLC starts with the second.
      if (this.#dot.includes("colorize") && !this.#colours.has(name))
        this.#colours.set(name, 2 + (this.#colours.size % 11));
      const colour = this.#colours.get(name) ?? "black";
      const label = quoted(this.#dot.includes("actionlabels") ? name + text : "");
      this.#write(
        `${this.#numbers.get(parent!)} -> ${number} [label=${label},color="${colour}",fontcolor="${colour}"];\n`,
      );
    }
    if (known !== undefined) return;
    if (this.#dot === null) return this.#write(`State ${number}:\n${stateText(this.#tla.program, node)}\n\n`);
    const label = quoted(stateText(this.#tla.program, node));
    const fill = stored === null ? ",style = filled, fillcolor=lightyellow" : "";
    this.#write(
      `${number} [label=${label},${parent === null ? "style = filled]" : `tooltip=${label}${fill}];`}\n`,
    );
    if (stored !== null) this.#ranks[level - 1] = `${this.#ranks[level - 1] ?? ""}${number};`;
  }

  end(): void {
    const ranks = this.#ranks.map((numbers) => `{rank = same; ${numbers}}\n`);
    const keys = [...this.#colours].map(([name, colour]) => `${quoted(name)} [fillcolor=${colour}]\n`);
    const legend = `subgraph cluster_legend {label="Next State Actions"\nnode [colorscheme="paired12",style=filled]\n${keys.join("")}}\n`;
    if (this.#dot !== null) this.#write(`${ranks.join("")}}\n${keys.length === 0 ? "" : legend}}\n`);
    this.#write();
  }
}

export function stateText({ variables }: Program, { values }: SeenState): string {
  const bullet = variables.length === 1 ? "" : "/\\ ";
  return variables.map(({ name, index }) => `${bullet}${name} = ${textOf(values[index])}`).join("\n");
}
