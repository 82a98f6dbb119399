import type { Place } from "../../walk/trace.ts";
import type { CheckConfig } from "./config.ts";

/** A check as it will run. */
export interface CiCheck extends CheckConfig {
  /** Its position in the list, from 0. */
  readonly index: number;
  /** The spec's file, absolute. */
  readonly path: string;
  /** `config` and `library` as they are named from the working directory; left out if it has neither. */
  readonly files?: Pick<CheckConfig, "config" | "library">;
  /** `holds` if the configuration names no outcome. */
  readonly expect: string;
  /** `specs/raft.ts nodes=3 no-symmetry`; the same for no two checks of a configuration. */
  readonly name: string;
  /** `dscheck.config.ts:5`, for messages. */
  readonly place: string;
  readonly at: Place;
}
