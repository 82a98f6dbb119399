/** The files of `-simulate file=`. */
import type { Write } from "../../spec/model/ordered.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { fileName } from "../parameters.ts";
import type { Node } from "../run/seen.ts";
import { stateText } from "../run/state-dump.ts";
import { callOf } from "../run/trace.ts";
import { areSame } from "../values/order.ts";

/** Writes a walk as a module with a definition for each state. As in TLC, stuttering steps are left out. */
export function writeWalk(tla: TlaModel, walk: readonly Node[], file: string, write: Write): void {
  const changes = walk.filter(({ parent, values }) => parent === null || !areSame(parent.values, values));
  write(`---------------- MODULE ${file} -----------------\n`);
  for (const [at, node] of changes.entries())
    write(`\\* <${labelOf(tla, node)}>\nSTATE_${at + 1} == \n${stateText(tla.program, node)}\n\n\n`);
  write(`${"=".repeat(49)}\n`);
  write();
}

function labelOf(tla: TlaModel, { move }: Node): string {
  const init = tla.program.init!;
  const call = move && callOf(tla, move);
  const { file, line, column } = move?.action.place ?? init.place;
  const position = `line ${line}, col ${column}`;
  const module = fileName(file).replace(/\.tla$/, "");
  return `${call ? call.name + call.text : "Init"} ${position} to ${position} of module ${module}`;
}
