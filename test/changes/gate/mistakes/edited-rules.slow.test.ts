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

const COUNTS_REFUSALS: Edit = [withCell("refused"), ["? done :", "? done.set(refused, 1) :"]];

const TAKES_EVERY_WRITE: Edit = [
  withCell("data"),
  [WRITE, "return done.update(stored, (old) => Math.max(old, mine)).update(data, () => mine);"],
];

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
    "an equal formula with a branch",
    [[PROPERTY, "(after.get(stored) + slack < before.get(stored) ? false : true)"]],
  ],
  [
    "an equal formula over edited rules",
    [...COUNTS_REFUSALS, [PROPERTY, "!(before.get(stored) > after.get(stored) + slack)"]],
  ],
  ["a goal in other words", [["s.get(stored) === p.grants", "p.grants - s.get(stored) === 0"]]],
  ["a renamed fault action", [['"Expire"', '"Revoke"']]],
  ["an edit of the branch that the guarded line takes for a stale write", COUNTS_REFUSALS],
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
    TAKES_EVERY_WRITE,
    { name: "NoStaleWrite", evidence: expect.stringContaining("lies in edited code") },
  ],
  [
    "the same store with a reworded property",
    [...TAKES_EVERY_WRITE, [PROPERTY, "after.get(stored) + slack >= before.get(stored)"]],
    { name: "NoStaleWrite", evidence: expect.stringContaining("lies in edited code") },
  ],
  [
    "a fault action that is renamed and disabled",
    [
      ['"Expire"', '"Revoke"'],
      ["s.get(holder) === null ? undefined", "s.get(holder) === null || s.get(lastToken) > 1 ? undefined"],
    ],
    { kind: "fault action", name: "Expire", change: "removed" },
  ],
  [
    "an easier goal",
    [["s.get(stored) === p.grants", "s.get(stored) >= p.grants - 1"]],
    { name: "AllWritten", evidence: expect.stringContaining("another answer") },
  ],
  [
    "an action that a step property now exempts",
    [['meaning: "a write never', 'except: ["Expire"], $&']],
    { name: "NoStaleWrite", evidence: expect.stringContaining("cannot be compared") },
  ],
  [
    "an exemption for a model that no check has",
    [[PROPERTY, `${PROPERTY} + 9 * Math.floor(p.clients / 5)`]],
    { name: "NoStaleWrite", evidence: expect.stringContaining("cannot be compared") },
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
