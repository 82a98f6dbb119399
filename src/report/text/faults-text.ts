/** Describes the scope of each fault in one line, naming the cases that the verdict does not cover. */
import type { FaultScope } from "../run-info.ts";

export function faultsInWords(faults: readonly FaultScope[]): string[] {
  return faults.map((fault) => {
    const { name, limit, nodes, networks = [], forgets, keeps = [], stops, spares = [] } = fault;
    const { status = "down", corrupts, jump } = fault;
    const parts: string[] = [];
    if (jump !== undefined) parts.push(`the clock of a ${nodes} jumps forward or back by up to ${jump}`);
    if (forgets !== undefined)
      parts.push(
        `a ${nodes} forgets ${listOr(forgets, "nothing")}${keeps.length === 0 ? "" : `, and keeps ${keeps.join(", ")}`}`,
      );
    if (corrupts !== undefined)
      parts.push(
        `but an older value of ${corrupts.length > 1 ? "one or all of " : ""}${corrupts.join(", ")} comes back`,
      );
    if (fault.instant) parts.push("it takes no time, unless a crash comes first");
    if (stops !== undefined)
      parts.push(`a ${nodes} that is ${status} does not take ${listOr(stops, "any action")}`);
    if (networks.length > 0)
      parts.push(
        forgets === undefined ? `on ${networks.join(", ")}` : `connections of ${networks.join(", ")} break`,
      );
    if (spares.length > 0)
      parts.push(
        `${stops === undefined ? "not on" : "it does not stop"} ${spares.map((one) => `${one.name} (${one.because})`).join(", ")}`,
      );
    if (fault.waitsForBusy) parts.push("no time passes in it while a node that runs is busy");
    return `${name}=${limit}: ${parts.join("; ")}`;
  });
}

function listOr(names: readonly string[], none: string): string {
  return names.length === 0 ? none : names.join(", ");
}
