/**
 * Collects the observations of all threads and searches of one check (src/spec/doubts.ts), and derives the check's doubts
 * from them. It runs on the main thread. A checkpoint stores the observations, so a resumed search has the same doubts.
 */
import { dirname, relative, resolve } from "node:path";
import { judgementOf } from "../../report/conclusion.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { SourceLocation } from "../../spec/call-site.ts";
import type { Doubt, Observation } from "../../spec/doubts.ts";
import { type Locator, sourcePlace } from "../load/source-map.ts";
import { withoutPackagedPlace } from "./declared-doubts.ts";

/** These doubts say that something never happens. With `--vary`, a search of a smaller model may have made them. */
const KINDS_OF_WHOLE_MODEL = ["unwritten", "unreturned", "left-open", "never-final", "constraint"];

export class ObservationLog {
  /** The directory of the spec. Stored locations are relative to it, so that a project can be moved. */
  readonly #directory: string;
  /** By their JSON text, because every worker reports the same observation. */
  readonly #observations = new Map<string, Observation>();

  constructor(specPath: string) {
    this.#directory = dirname(resolve(specPath));
  }

  readonly add = (observation: Observation): void => {
    this.#observations.set(JSON.stringify(observation), observation);
  };

  get observations(): Observation[] {
    return [...this.#observations.values()];
  }

  /** Returns the observations for a checkpoint. They outlive the bundle, so their locations refer to source files. */
  stored({ locate }: Locator): Observation[] {
    const all = [...this.#observations.values()].map((observation) =>
      moved(observation, (location) => {
        const at = locate(location);
        return { ...at, file: relative(this.#directory, at.file) };
      }),
    );
    return [...new Map(all.map((observation) => [JSON.stringify(observation), observation])).values()];
  }

  /** Adds the observations of a checkpoint. `stored` is undefined if the checkpoint has none. */
  restore(stored: readonly Observation[] | undefined): void {
    for (const observation of stored ?? [{ type: "gap" }])
      this.add(moved(observation, (at) => ({ ...at, file: resolve(this.#directory, at.file) })));
  }

  /** Call this if the search restarts from its initial states, because it then repeats every call. */
  closeGap(): void {
    for (const [key, { type }] of this.#observations) if (type === "gap") this.#observations.delete(key);
  }

  /** Returns `run` with all doubts of its check, at their locations in the source files. */
  addedTo(
    { notes = [], notesIfUnused = [], ...run }: RunInfo,
    result: SearchResult,
    bundle: Locator,
  ): RunInfo {
    const observed = [...this.#observations.values()]
      .flatMap((one) => (one.type === "note" ? one.note : []))
      .filter(({ kind }) => judgementOf(result).sawAll || !KINDS_OF_WHOLE_MODEL.includes(kind));
    const unused = couldUseAll(result) ? notesIfUnused.filter(({ name }) => !this.#mayBeUsed(name)) : [];
    const declared = [...notes, ...unused].map((note) => withoutPackagedPlace(note, bundle));
    const all = [...declared, ...observed].map(
      (note): Doubt => ({
        ...note,
        message: bundle.rewrite(note.message),
        location: sourcePlace(note.location, bundle),
      }),
    );
    return all.length === 0 ? run : { ...run, notes: all };
  }

  #mayBeUsed(name: string): boolean {
    return [...this.#observations.values()].some(
      (one) => one.type === "gap" || (one.type === "used" && one.name === name),
    );
  }
}

/** Whether the search explored all states, or is a simulation that used up its budget and found nothing. */
function couldUseAll(result: SearchResult): boolean {
  const { sawAll, verdict } = judgementOf(result);
  return sawAll || (verdict === "stopped" && result.stopped?.by === "sample");
}

function moved(observation: Observation, move: (location: SourceLocation) => SourceLocation): Observation {
  if (observation.type !== "note" || observation.note.location === null) return observation;
  return { ...observation, note: { ...observation.note, location: move(observation.note.location) } };
}
