/** A new release of Node.js must not give a spec a way around the guards unnoticed. */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { expect, test } from "vitest";
import { CLASSIFIED, namesIn } from "./fixtures/globals.ts";
import { lintText } from "./lint/lint-text.ts";

/** Lists the members of each object in a new thread, which has no globals of the test runner. */
async function membersInThread(): Promise<Record<string, string[]>> {
  const objects = Object.keys(CLASSIFIED).map((code) => `${JSON.stringify(code)}: membersOf(${code})`);
  const program = `import nodeCrypto from "node:crypto";
    import { parentPort } from "node:worker_threads";
    function membersOf(object) {
      const isInstance = typeof object === "object" && ![globalThis, Iterator.prototype].includes(object);
      const above = isInstance ? Object.getPrototypeOf(object) : Object.prototype;
      return (above === Object.prototype ? [object] : [object, above]).flatMap(Object.getOwnPropertyNames);
    }
    parentPort.postMessage({ ${objects} });`;
  const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(program)}`), { execArgv: [] });
  const [members] = await once(worker, "message");
  return members;
}

test("every global of Node.js is classified, and so is every member of the objects that matter", async () => {
  const members = await membersInThread();
  expect(members["Temporal.Now"]).toContain("instant");
  const unclassified = Object.entries(CLASSIFIED).flatMap(([object, kinds]) => {
    const known = new Set(Object.values(kinds).flatMap(namesIn));
    const isNew = (name: string): boolean =>
      !known.has(name) && !/^(_|(constructor|prototype|length|name)$)/.test(name);
    return members[object].filter(isNew).map((name) => `${object}.${name}`);
  });
  expect(unclassified, "classify these in test/sanitizer/fixtures/globals.ts").toEqual([]);
});

test.each(namesIn(CLASSIFIED.globalThis.reading))("a spec that uses %s may read outside data", (name) => {
  const readers = (code: string) => lintText(code).computedImports;
  expect([readers(`${name}.name;`), readers(`globalThis.${name}.name;`)]).toEqual([
    ["/spec.ts"],
    ["/spec.ts"],
  ]);
  expect(readers(`const ${name} = {}; ${name}.name;`)).toEqual([]);
});

test("every method that changes its object counts as a side effect in a callback", () => {
  const missed = Object.entries(CLASSIFIED).flatMap(([object, { changing }]) =>
    namesIn(changing).filter((name) => {
      const made = object === "Iterator.prototype" ? "[].values()" : object;
      const call = /^(Atomics|Object)$/.test(object) ? `${object}.${name}(kept)` : `kept.${name}(i)`;
      return (
        lintText(`const kept = ${made}; nodes.map((i) => { ${call}; });`).facts!.recordsCalls === "never"
      );
    }),
  );
  expect(missed).toEqual([]);
});
