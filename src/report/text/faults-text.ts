/** Describes the scope of each fault in one line, naming the cases that the verdict does not cover. */
import type { FaultScope } from "../run-info.ts";

/** The compact form omits each fault's effects, and keeps its exceptions. Faults with nothing to say share one line. */
export function faultsInWords(faults: readonly FaultScope[], compact = false): string[] {
  const lines = faults.map((fault) => ({
    budget: `${fault.name}=${fault.unlimited ? "any" : fault.limit}`,
    parts: [...(compact ? [] : effectsOf(fault)), ...exceptionsOf(fault)],
  }));
  const plain = lines.filter(({ parts }) => parts.length === 0).map(({ budget }) => budget);
  return [
    ...(plain.length === 0 ? [] : [plain.join(", ")]),
    ...lines.flatMap(({ budget, parts }) => (parts.length === 0 ? [] : `${budget}: ${parts.join("; ")}`)),
  ];
}

function effectsOf(fault: FaultScope): string[] {
  const { nodes, networks = [], forgets, keeps = [], stops, status = "down", corrupts, jump } = fault;
  const parts: string[] = [];
  if (jump !== undefined) parts.push(`the clock of a ${nodes} jumps forward or back by up to ${jump}`);
  if (forgets !== undefined) {
    const lost =
      forgets.length === 0
        ? "nothing else"
        : `${keeps.length === 0 ? "" : "the rest of "}${forgets.join(", ")}`;
    parts.push(`a ${nodes} keeps ${keeps.map(keptInWords).join(", ") || "nothing"}, and loses ${lost}`);
  }
  if (corrupts !== undefined)
    parts.push(
      `${corrupts.length > 1 ? "one or all of " : ""}${corrupts.join(", ")} can revert to an older value`,
    );
  if (stops !== undefined)
    parts.push(
      `while a ${nodes} is ${status}, ${stops.length === 0 ? "none of its actions is disabled" : `these actions are disabled: ${stops.join(", ")}`}`,
    );
  if (networks.length > 0)
    parts.push(
      forgets === undefined ? `on ${networks.join(", ")}` : `connections of ${networks.join(", ")} break`,
    );
  return parts;
}

/** Rephrases an entry of `keeps`, whose wording is part of the JSON report. */
function keptInWords(name: string): string {
  return name
    .replace(/^(.*) as synced$/, "the last synced $1")
    .replace(/^(.*) as its function says$/, "the persistent part of $1");
}

function exceptionsOf({ instant, spares = [], waitsForBusy }: FaultScope): string[] {
  const spared = spares.map(({ name, because }) => `${name} (${because})`);
  return [
    ...(instant ? ['the node restarts at once; add a "crash" fault to let time pass while it is down'] : []),
    ...(spared.length > 0 ? [`the fault does not affect ${spared.join(", ")}`] : []),
    ...(waitsForBusy ? ["the model's clocks still wait for every running node that is busy"] : []),
  ];
}
