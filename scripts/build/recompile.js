/**
 * Replaces `recompiled(createLoop)` in a chunk by a call of the loader, which compiles that function again together
 * with the functions named `create...` that it reaches. src/engine/loop/loop.ts gives the reason.
 */

/**
 * @param {import("./packed-module.js").PackedModule} module
 * @param {(name: string) => boolean} isVariable whether a top-level name can change its value
 */
export function recompileEdits(module, isVariable) {
  return module.recompileCalls.map(({ start, end, arguments: [first] }) => {
    if (first.type !== "Identifier")
      throw new Error(
        `dist/${module.name} calls recompiled() with an expression; pass the name of a function`,
      );
    const copied = new Set([first.name]);
    const shared = new Set();
    for (const name of copied)
      for (const used of module.namesUsedBy(name)) (used.startsWith("create") ? copied : shared).add(used);
    const variable = [...shared].find(isVariable);
    if (variable !== undefined)
      throw new Error(
        `a copy of ${first.name} cannot share the variable ${variable}; pass it as an argument`,
      );
    return { start, end, replacement: `$loader.recompile([${[...copied]}], { ${[...shared]} })` };
  });
}
