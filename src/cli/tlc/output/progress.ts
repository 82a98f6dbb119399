/** TLC's messages about a running search. */
import { grouped } from "../../../base/text/layout.ts";
import type { Progress } from "../../../search/result.ts";
import { CODE, info, type OutputStyle, type TlcMessage, timestamp } from "./message.ts";

type Counts = Pick<Progress, "depth" | "generated" | "distinct" | "queued">;

export function progressMessage(counts: Counts, { isSimulation, isTool }: OutputStyle): TlcMessage {
  const { depth, generated, distinct, queued } = counts;
  if (isSimulation && !isTool) return info(CODE.simulationProgress, `Progress: ${generated} states checked.`);
  return info(
    isSimulation ? CODE.simulationProgress : CODE.progress,
    `Progress(${depth + 1}) at ${timestamp()}: ${grouped(generated)} states generated, ${grouped(distinct)} distinct states found, ${grouped(queued)} states left on queue.`,
  );
}

export function initialStatesMessage(count: number): TlcMessage {
  const states = `${count} distinct ${count === 1 ? "state" : "states"}`;
  return info(
    CODE.initialStates,
    `Finished computing initial states: ${states} generated at ${timestamp()}.`,
  );
}

export function livenessMessage({ distinct, queued }: Counts): TlcMessage {
  return info(
    CODE.checkingLiveness,
    `Checking temporal properties for the ${queued === 0 ? "complete" : "current"} state space with ${distinct} total distinct states at (${timestamp()})`,
  );
}
