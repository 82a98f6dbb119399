/**
 * Replaces `recompiled(createLoop)` in a chunk by a call of the loader, which compiles that function again together
 * with the functions named `create...` that it reaches. src/engine/loop/loop.ts gives the reason.
 */
import { TopLevel } from "./top-level.js";

const CALL = /(?<!function )\brecompiled\(([^)]*)\)/g;

/** @param {import("./packed-module.js").PackedModule} module */
export function recompileEdits(module) {
  const calls = module.text.includes("recompiled(") ? [...module.text.matchAll(CALL)] : [];
  if (calls.length === 0) return [];
  const topLevel = new TopLevel(module);
  return calls.map(({ 0: call, 1: first, index }) => {
    if (!/^\w+$/.test(first))
      throw new Error(
        `dist/${module.name} calls recompiled() with an expression; pass the name of a function`,
      );
    return { start: index, end: index + call.length, replacement: loaderCall(first, topLevel) };
  });
}

/**
 * @param {string} first
 * @param {TopLevel} topLevel
 */
function loaderCall(first, topLevel) {
  const copied = new Set([first]);
  const shared = new Set();
  for (const name of copied)
    for (const used of topLevel.namesUsedBy(name)) (used.startsWith("create") ? copied : shared).add(used);
  const variable = shared.values().find((name) => topLevel.assigns(name));
  if (variable !== undefined)
    throw new Error(`a copy of ${first} cannot share the variable ${variable}; pass it as an argument`);
  return `$loader.recompile([${[...copied]}], { ${[...shared]} })`;
}
