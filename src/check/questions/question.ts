/** A question is a function that the thread of thread.ts calls. Its request and its answer must be cloneable. */
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { LoadedFile } from "../load/load-spec.ts";

/** The model of a check. */
export interface AskedModel {
  readonly loaded: LoadedFile;
  readonly parameters: ParameterAssignment;
}
