/** The examples in the doc comments of the published types compile, as they would in a user's project. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { DocumentProject } from "./document-project.ts";

interface Example {
  /** The module and the declaration that the comment belongs to, such as `model.action`. */
  readonly subject: string;
  readonly code: string;
}

/** The two entry points, and the ten functions that the packaged specs and the manual call most often. */
const MOST_USED = [
  "define-spec.defineSpec",
  "check.check",
  "state.get",
  "model.action",
  "state.set",
  "property-methods.invariant",
  "parameters.integer",
  "model.cell",
  "model.receive",
  "value.value",
  "state.send",
  "model.perNode",
];

/** An example without imports may use these names. */
const CONTEXT = `
import { type Cell, type IdSet, integer, type Model, type ModelValue, type Network, type PerNode, type State, value } from "dscheck";
import { List, type RecordOf } from "immutable";
type Node = ModelValue<"node">;
declare const m: Model;
declare const s: State;
declare const nodes: IdSet<Node>;
declare const i: Node;
declare const owner: Cell<Node | null>;
declare const term: PerNode<Node, number>;
declare const server: PerNode<Node, RecordOf<{ role: "follower" | "leader" }>>;
declare const net: Network<{ type: "Ping"; from: Node; to: Node } | { type: "Pong"; from: Node; to: Node }>;
`;

/** Matches a doc comment, and the name that is declared after it. */
const DOC_COMMENT = /\/\*\*(.*?)\*\/\s*(?:export declare function )?(\w*)/gs;

const DIST = join(ROOT, "dist");

const published = readdirSync(DIST, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".d.ts"))
  .flatMap((file) => examplesIn(basename(file, ".d.ts"), readFileSync(join(DIST, file), "utf8")));

test("the most used functions have an example", () => {
  const subjects = published.map(({ subject }) => subject);
  expect(MOST_USED.filter((name) => !subjects.includes(name))).toEqual([]);
});

test("every example compiles", { tags: "costly" }, () => {
  expect(typeErrorsOf(published)).toBe("");
});

test("a wrong example is reported, also after a correct one in the same comment", () => {
  const declaration = `
    /**
     * @example
     * s.set(term, i, 1);
     * @example
     * s.set(term, i, "one");
     */
    set(): State;`;
  const errors = typeErrorsOf(examplesIn("state", declaration));
  expect(errors.trim()).toMatch(/^state\.set-1\.ts.*'string' is not assignable.*'number'\.$/);
});

function examplesIn(module: string, declarations: string): Example[] {
  return [...declarations.matchAll(DOC_COMMENT)].flatMap(([, comment, name]) =>
    comment!
      .replaceAll(/^ *\* ?/gm, "")
      .split(/\s@/)
      .filter((tag) => /^example\s/.test(tag))
      .map((tag) => ({ subject: `${module}.${name}`, code: tag.slice("example".length).trim() })),
  );
}

/** Compiles each example as a file of its own, and returns the compiler's output. */
function typeErrorsOf(examples: readonly Example[]): string {
  const project = new DocumentProject("");
  onTestFinished(() => project.remove());
  for (const [at, { subject, code }] of examples.entries())
    project.write(`${subject}-${at}.ts`, code.startsWith("import ") ? code : `${CONTEXT}{\n${code}\n}\n`);
  return project.compile();
}
