/** Temporary directories. Their creator removes them; any leftovers are removed when the process or thread exits. */
import { tmpdir } from "node:os";
import { newScratchDirectory, removeTree, scratchError } from "../files/scratch.ts";
import { specScope } from "../spec-scope.ts";
import { realPath } from "./paths.ts";

const directories = specScope.collection(new Set<string>());
const root = specScope.variable<string | null>(null);

process.once("exit", () => {
  for (const directory of directories) removeDirectory(directory);
});

/** Puts later temporary directories inside `directory`, so that a parent can clean up if this thread is killed. */
export function useTemporaryRoot(directory: string): void {
  root.value = directory;
}

/** Makes a directory whose name begins with `name`. Throws a UserError if nothing can be written there. */
export function temporaryDirectory(name: string): string {
  const parent = root.value ?? tmpdir();
  try {
    const directory = realPath(newScratchDirectory(parent, name));
    directories.add(directory);
    return directory;
  } catch (error) {
    throw scratchError(`cannot create a temporary directory in ${parent}: ${(error as Error).message}`);
  }
}

/** Like `temporaryDirectory`, but the disposal removes the directory. */
export function disposableDirectory(name: string): Disposable & { readonly path: string } {
  const path = temporaryDirectory(name);
  return { path, [Symbol.dispose]: () => removeDirectory(path) };
}

/** Never throws: failing to remove a temporary file must not lose the result of a search. */
export function removeDirectory(directory: string): void {
  try {
    removeTree(directory);
    directories.delete(directory);
  } catch {
    // The "exit" handler tries again.
  }
}
