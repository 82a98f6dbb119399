import { defineConfig } from "dscheck";
export default defineConfig({ checks: [{ spec: "unacked.ts", allow: { vacuous: ["Linearizable"] } }, { spec: "unacked.ts", parameters: { stale: true }, expect: "violated" }] });
