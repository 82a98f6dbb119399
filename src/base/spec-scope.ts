/**
 * The scope of everything that a thread knows about its current spec: notes, record types, caches, patches and memory.
 * A thread that has finished a job disposes of the scope, and can then take a job on another spec (search/threads).
 *
 * A module declares its changing state here, not in plain variables; test/project/architecture-state.test.ts enforces that.
 * Code whose effects cannot be undone calls `retireThread` instead.
 */

export interface ScopeVariable<Value> {
  value: Value;
}

export class SpecScope {
  /** Each restores one declaration, at every disposal. */
  readonly #resets: (() => void)[] = [];
  readonly #deferred: (() => void)[] = [];
  #isRetired = false;

  /** Whether something has happened that no disposal undoes. */
  get isRetired(): boolean {
    return this.#isRetired;
  }

  /** Declares an object whose fields get their first values again. Call this and the next two at a module's top level. */
  object<Fields extends object>(create: () => Fields): Fields {
    const fields = create();
    this.#resets.push(() => Object.assign(fields, create()));
    return fields;
  }

  /** Declares a variable. All specs share `initial`, so it must be immutable. */
  variable<Value>(initial: Value): ScopeVariable<Value> {
    return this.object(() => ({ value: initial }));
  }

  /** Declares a Map, Set or array that is empty for each spec. */
  collection<Items extends { clear(): void } | unknown[]>(items: Items): Items {
    this.#resets.push(() => (Array.isArray(items) ? items.splice(0) : items.clear()));
    return items;
  }

  /** Calls `undo` once, at the next disposal. The last one that was added runs first. */
  defer(undo: () => void): void {
    this.#deferred.push(undo);
  }

  /** Makes the current job the last one of this thread. */
  retireThread(): void {
    this.#isRetired = true;
  }

  dispose(): void {
    for (const undo of this.#deferred.splice(0).reverse()) undo();
    for (const reset of this.#resets) reset();
  }
}

export const specScope = new SpecScope();
