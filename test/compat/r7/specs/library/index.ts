/**
 * Parts for a spec of a real library of any protocol: connections, restarts that inform peers, and a test of progress.
 * `raftLibrary` and zookeeper-library.ts are built from them. See "Another protocol" in docs/real-code/REAL-CODE.md.
 */
export { spending } from "./budgets.ts";
export { type DisconnectOptions, declareDisconnect } from "./connections.ts";
export { declareLibrary, type Library } from "./library.ts";
export { isDown } from "./outages.ts";
export { declareProgress, type ProgressOptions, type Stuck, settle } from "./progress.ts";
export { type CrashOptions, declareCrashAfter, declareRestart, type RestartOptions } from "./restarts.ts";
