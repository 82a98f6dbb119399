/** Edits of the lock service's rules and names: the harmless ones pass, and those that could hide a bug are weaker. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { OutlineChange } from "../../../../src/changes/diff/outline/change.ts";
import { ROOT, Scratch } from "../../../cli/binary.ts";
import { configOf, queueRepository } from "../queue.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOCK = readFileSync(join(ROOT, "specs/first/lock-service.ts"), "utf8")
  .replace("const net =", "let slack = 0; $&")
  .replace("<= after.get(stored)", "$& + slack");
const WRITE = "return p.fencing && mine < s.get(stored) ? done : done.set(stored, mine);";
const PROPERTY = "before.get(stored) <= after.get(stored) + slack";

type Edit = readonly (readonly [from: string | RegExp, to: string])[];

const withCell = (name: string) =>
  ["const net =", `const ${name} = m.cell<number>("${name}", 0); $&`] as const;

function weakerAfter(edit: Edit): OutlineChange[] {
  const repository = queueRepository([{}]);
  repository.write("dscheck.config.ts", configOf([{ parameters: { fencing: true } }], { types: "off" }));
  repository.write("queue.ts", LOCK);
  repository.commit("base");
  const edited = edit.reduce((text, [from, to]) => {
    expect(text).toMatch(from);
    return text.replace(from, to);
  }, LOCK);
  repository.write("queue.ts", edited);
  const words = ["--base", "main", "--workers", "1", "--cache", scratch.directory, "--format", "json"];
  const { code, stdout } = repository.ci(words);
  expect(code).toBe(0);
  return (JSON.parse(stdout).changes as OutlineChange[]).filter(({ isWeaker }) => isWeaker);
}

test.for<[string, Edit]>([
  ["a renamed state variable", [[/\bstored\b/g, "lastWrite"]]],
  [
    "a variable that is set first",
    [withCell("logged"), ["done.set(stored", "done.set(logged, mine).set(stored"]],
  ],
  ["an equal formula over unchanged rules", [[PROPERTY, "after.get(stored) + slack >= before.get(stored)"]]],
  [
    "a second way to the goal",
    [
      [
        "m.stepProperty(",
        `m.action("Release", { c: clients }, (s, { c }) =>
          s.get(token, c) !== null && s.set(token, c, null).update(holder, (now) => (now === c ? null : now))); $&`,
      ],
    ],
  ],
  [
    "a rewritten rule with the same states and steps",
    [[WRITE, "return done.update(stored, (old) => (p.fencing ? Math.max(old, mine) : mine));"]],
  ],
])("%s passes", ([, edit]) => expect(weakerAfter(edit)).toEqual([]));

test.for<[string, Edit, Partial<OutlineChange>]>([
  [
    "a store that takes every write",
    [
      withCell("data"),
      [WRITE, "return done.update(stored, (old) => Math.max(old, mine)).update(data, () => mine);"],
    ],
    { name: "NoStaleWrite", evidence: expect.stringContaining("lies in edited code") },
  ],
  [
    "a property that reads a second variable",
    [
      withCell("highest"),
      [WRITE, "return done.set(stored, mine).update(highest, (old) => Math.max(old, mine));"],
      [PROPERTY, PROPERTY.replaceAll("stored", "highest")],
    ],
    { kind: "property", name: "NoStaleWrite" },
  ],
  [
    "a variable of a property that is assigned again",
    [["let slack = 0;", "$& if (p.grants > 2) slack += 9;"]],
    { kind: "property", name: "NoStaleWrite", detail: "through slack" },
  ],
  [
    "an action that need no longer run",
    [[`${WRITE}\n    }`, "$&, { expected: false }"]],
    { name: "Write", detail: "expected: false" },
  ],
])("%s is weaker", ([, edit, change]) => expect(weakerAfter(edit)).toMatchObject([change]));
