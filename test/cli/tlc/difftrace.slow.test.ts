/** `dscheck tlc -difftrace` prints the same states and calls as TLC. */
import { afterAll, expect, test } from "vitest";
import { filesOf } from "../../tla/models.ts";
import { dscheck, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const text = String.raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Go(k, s) == x' = x + k /\ y' = y
Next == Go(1, {"a, b", "c"})
Low == x < 3
Slow == [][x' < 3]_x`;

test.each([
  ["INVARIANT Low", [2, 1, 1, 2]],
  ["PROPERTY Slow", [2, 1, 2, 2]],
])(
  "with %s, the states have %j variables, and the arguments have no space between them",
  (config, counts) => {
    for (const [name, content] of Object.entries(filesOf({ text, config }))) scratch.write(name, content);
    const { stdout } = dscheck(["tlc", "-difftrace", "M.tla"], scratch.directory);
    const states = stdout.split(/^State \d+: /m).slice(1);
    expect(states.map((state) => state.match(/^\/\\ /gm)?.length)).toEqual(counts);
    expect(states[1]).toMatch(/^<Go\(1,\{"a, b", "c"\}\) line/);
  },
);
