/**
 * A driver for ring.ts. Its argument says what it does with the field "digest" of hello:
 * "rejects" answers with an error, "needs" fails in a long history unless digests are switched off, and "ignores".
 * "own-fields" also ignores it, and gives other meanings to the optional fields of the answer.
 */
import { createInterface } from "node:readline";

const [habit] = process.argv.slice(2);
const OWN_FIELDS = { links: 2, timers: ["election"], members: [1, 2, 3] };
const DIGESTED_PINGS_MAX = 12;
let [next, heard, pings, wantsDigest] = [0, 0, 0, true];

function hello({ digest }) {
  if (habit === "rejects" && digest !== undefined) return { error: 'unknown field "digest"' };
  wantsDigest = habit !== "needs" || digest !== false;
  return { protocol: 1, library: "counter", inputs: ["ping"], ...(habit === "own-fields" && OWN_FIELDS) };
}

function answer(command) {
  if (command.do === "hello") return hello(command);
  if (command.do === "reset") [next, heard, pings] = [(command.node % command.nodes) + 1, 0, 0];
  if (command.do === "deliver") heard++;
  const sent = command.do === "input" ? [{ to: next, type: "Ping" }] : [];
  pings += sent.length;
  if (!wantsDigest) return { view: { heard }, sent };
  if (habit === "needs" && pings > DIGESTED_PINGS_MAX) return { error: "too large for a digest" };
  return { view: { heard }, digest: String(heard), sent };
}

createInterface({ input: process.stdin }).on("line", (line) => {
  console.log(JSON.stringify(answer(JSON.parse(line))));
});
