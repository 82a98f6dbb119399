/** Lets a limit or an interrupt end the work that one worker does alone, while the others wait at the barrier. */
import { STOP } from "../../engine/stop.ts";
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";

/** Thrown when a limit or an interrupt stops the search. */
export class LivenessStopped extends Error {}

export function throwIfStopped({ control }: SharedMemory): void {
  if (control[CONTROL.interrupt] !== STOP.none) throw new LivenessStopped();
}

/** Runs `work` until it returns or throws `LivenessStopped`. */
export function untilStopped(work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof LivenessStopped)) throw error;
  }
}
