import { readFileSync } from "node:fs";
import { orElse } from "../errors.ts";
import { commitsAtOnce } from "./memory.ts";

/** The value of Linux's vm.overcommit_memory with which untouched pages count too. */
const NO_OVERCOMMIT = "2";

/** Whether reserving memory can fail although little of it is used, as under `ulimit -v`. */
export function isAddressSpaceLimited(): boolean {
  const read = (path: string): string => orElse(() => readFileSync(`/proc/${path}`, "utf8"), "");
  return (
    commitsAtOnce() ||
    /^Max address space +\d/m.test(read("self/limits")) ||
    read("sys/vm/overcommit_memory").trim() === NO_OVERCOMMIT
  );
}
