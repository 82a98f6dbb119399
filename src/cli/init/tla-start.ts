/** `dscheck init` in a project that already has TLA+ models: configures checks for them instead of writing a spec. */
import { join, posix } from "node:path";
import { namesIn } from "../../check/command-line/files.ts";
import type { Starter } from "./start.ts";

/** The search for models descends at most this many directories. */
const DEPTH_MAX = 3;

/** Returns null if the project has no `.tla` file with a `.cfg` file of the same name. */
export function tlaStart(directory: string): Starter | null {
  const specs = modelsIn(directory, ".", 0);
  const [first] = specs;
  if (first === undefined) return null;
  const config = `import { defineConfig } from "dscheck";

// The checks that \`npx dscheck ci\` runs. Foo.tla is checked with Foo.cfg. You can add these fields to a check:
//   config: "Other.cfg"                  use another .cfg file
//   parameters: { N: 4 }                 override constants of the .cfg file
//   allow: { neverEnabled: ["Crash"] }   accept an action that is never enabled (otherwise the check fails)
// To look for bugs beyond a model's constants, add a second check with larger parameters and these fields:
//   simulate: true, maxStates: 100000    take random walks, with the same result on every machine
export default defineConfig({
  // A warning about a likely mistake fails the check. To accept one, list its id in the check's allowNotes.
  strict: true,
  checks: [
${specs.map((spec) => `    { spec: ${JSON.stringify(spec)} },\n`).join("")}  ],
});
`;
  const purposes = specs.map((name) => ({
    name,
    purpose: "Searches the model of the `.cfg` file with this name.",
  }));
  return { spec: first, files: [], config, purposes, firstCheck: [first] };
}

function modelsIn(root: string, path: string, depth: number): string[] {
  const names = namesIn(join(root, path));
  return names.flatMap((name) => {
    if (name.endsWith(".tla"))
      return names.includes(name.replace(/tla$/, "cfg")) ? [posix.join(path, name)] : [];
    return depth === DEPTH_MAX || /^\.|^node_modules$|\.toolbox$/.test(name)
      ? []
      : modelsIn(root, posix.join(path, name), depth + 1);
  });
}
