import { defineConfig } from "dscheck";

// The checks that `npx dscheck ci` runs. Each check names a spec, its parameter values and the expected result.
// By default, a check passes if all properties hold (not just vacuously) and every action is enabled in some state.
// To accept an action that is never enabled, add this to the check: allow: { neverEnabled: ["Expire"] }
export default defineConfig({
  // A likely type error, such as a misspelt field, fails the check. With "note", it is only reported.
  types: "error",
  checks: [
    // Without fencing, the lock is not safe. This check passes only if dscheck finds a violation of NoStaleWrite.
    { spec: "specs/lock-service.ts", expect: "violated:NoStaleWrite" },
    // With fencing, all properties hold within the default bounds.
    { spec: "specs/lock-service.ts", parameters: { fencing: true } },
    // They also hold within larger bounds. maxSeconds limits the time of this search.
    {
      spec: "specs/lock-service.ts",
      parameters: { fencing: true, clients: 3, grants: 4, expiries: 2 },
      maxSeconds: 60,
    },
  ],
});
