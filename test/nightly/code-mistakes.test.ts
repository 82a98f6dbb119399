/**
 * The test of examples/paper/code fails for mistakes in its server. A language model wrote them before it saw that test.
 * The test then missed the last one, because it did not compare `matchIndex`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { DocumentProject } from "../docs/document-project.ts";

const read = (file: string): string => readFileSync(join(ROOT, "examples/paper", file), "utf8");

test.each([
  ["vote-not-recorded", "    if (granted) this.disk.votedFor = from;\n", ""],
  [
    "stale-vote-counted",
    'this.role !== "candidate" || term !== this.disk.currentTerm || !granted',
    'this.role !== "candidate" || !granted',
  ],
  [
    "up-to-date-needs-both-term-and-length",
    "lastLogTerm === ownLastTerm ? lastLogIndex >= log.length : lastLogTerm > ownLastTerm",
    "lastLogTerm >= ownLastTerm && lastLogIndex >= log.length",
  ],
  [
    "stale-append-truncates",
    "    for (const [offset, entry] of entries.entries()) {",
    "    this.disk.log.length = prevLogIndex;\n    for (const [offset, entry] of entries.entries()) {",
  ],
  [
    "commits-entry-of-earlier-term",
    "index > this.commitIndex && this.#termAt(index) === this.disk.currentTerm",
    "index > this.commitIndex",
  ],
  [
    "step-down-clears-vote",
    'if (isCurrent && this.role === "candidate") this.role = "follower";',
    'if (isCurrent && this.role === "candidate") {\n      this.role = "follower";\n      this.disk.votedFor = null;\n    }',
  ],
  [
    "stale-append-reply-accepted",
    'if (this.role !== "leader" || term !== this.disk.currentTerm) return;',
    'if (this.role !== "leader") return;',
  ],
  [
    "match-index-survives-reelection",
    "this.matchIndex.set(peer, 0);",
    "if (!this.matchIndex.has(peer)) this.matchIndex.set(peer, 0);",
  ],
])("%s", (_, right, wrong) => {
  const project = new DocumentProject("");
  onTestFinished(() => project.remove());
  const server = read("code/server.ts");
  expect(server.split(right)).toHaveLength(2);
  project.write("raft.ts", read("raft.ts"));
  project.write("code/server.ts", server.replace(right, wrong));
  project.write("code/server.test.ts", read("code/server.test.ts"));
  const { status, output } = project.test();
  expect(output).toMatch(/After step \d+, .* in the code, but .* in the spec/);
  expect(status).toBe(1);
});
