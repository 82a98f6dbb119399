import { controlRange } from "../../engine/store/memory.ts";

export const LIVENESS = controlRange(2, {
  /** 1 if the current sweep over all levels has lowered a distance; see distances.ts. */
  gotNearer: 0,
});
