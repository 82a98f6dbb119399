/** Describes the faults of a run, naming the cases that the verdict does not cover. */
import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { limitInWords } from "../limits.ts";
import type { FaultScope, RunInfo } from "../run-info.ts";

/** A step property is left out, because it may fail on the step that loses a message. */
const COVERS_LOSS = "; the invariants also hold with message loss";

/** A TLA+ spec does not say which actions are faults, and `--vary` may have switched some on. */
export function lacksFaults(run: RunInfo, result: SearchResult): boolean {
  const { declared, faultsOff = [], faults: scopes = [] } = run;
  const { faults, bounds } = conclusionOf(run, result);
  const isKnown = declared.notation === undefined && (bounds !== null || result.states.generated > 0);
  return (
    isKnown &&
    !run.hasByzantineQuorum &&
    Object.keys(faults).length + scopes.length === 0 &&
    stillOff(run, result).length === faultsOff.length &&
    !declared.actions.some(({ name, fault }) => fault && result.coverage.actions[name]?.enabled !== 0)
  );
}

function stillOff({ faultsOff = [] }: RunInfo, { simulation }: SearchResult): string[] {
  return faultsOff.filter((name) => simulation?.varied?.[name] === undefined);
}

export function faultsOfRun(run: RunInfo, result: SearchResult, compact: boolean): string[] {
  if (run.declared.notation !== undefined)
    return conclusionOf(run, result).isPass ? ["only those that the spec's own actions describe"] : [];
  const off = stillOff(run, result).join(", ");
  const coversLoss = holdsWithLoss(run, result);
  if (lacksFaults(run, result)) {
    if (coversLoss) return [`none${COVERS_LOSS}`];
    return [off === "" ? "none, unless the spec's ordinary actions model them" : `none (off: ${off})`];
  }
  const described = (run.faults ?? []).filter((one) => faultsInWords([one], compact).length > 0);
  const others = Object.entries(conclusionOf(run, result).faults)
    .filter(([name]) => !described.some((one) => one.name === name))
    .map(([name, limit]) => limitInWords(run, name, limit));
  if (run.hasByzantineQuorum) others.push("the faulty nodes of byzantineQuorum()");
  // A search that never began does not know which faults were on.
  if (result.failure !== null && described.length + others.length === 0) return [];
  const line = [others.join(", "), off && `(off: ${off})`].filter(Boolean).join(" ");
  return [
    ...faultsInWords(described, compact),
    ...(line === "" ? [] : [line + (coversLoss ? COVERS_LOSS : "")]),
  ];
}

function holdsWithLoss(run: RunInfo, result: SearchResult): boolean {
  const hasInvariant = result.properties.some(
    ({ kind, verdict }) => kind === "invariant" && verdict === "holds",
  );
  return run.coversLoss === true && hasInvariant && conclusionOf(run, result).isPass;
}

/** A table has the number of each fault, so only what it cannot show remains. */
export function faultsBesideTable(run: RunInfo, result: SearchResult): string[] {
  const scopes = [
    ...(run.faults ?? []),
    ...run.sizes!.rows.flatMap(({ checks }) => checks?.faultScopes ?? []),
  ];
  return [
    ...new Set(faultsInWords(scopes, true)),
    ...(run.hasByzantineQuorum ? ["the faulty nodes of byzantineQuorum()"] : []),
    ...(holdsWithLoss(run, result) ? ["in the main size, the invariants also hold with message loss"] : []),
  ];
}

/** Returns a line for each fault that has details. The compact form omits its effects, and keeps its exceptions. */
export function faultsInWords(faults: readonly FaultScope[], compact = false): string[] {
  return faults.flatMap((fault) => {
    const parts = [...(compact ? [] : effectsOf(fault)), ...exceptionsOf(fault)];
    return parts.length === 0
      ? []
      : `${fault.name}=${fault.unlimited ? "any" : fault.limit}: ${parts.join("; ")}`;
  });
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
