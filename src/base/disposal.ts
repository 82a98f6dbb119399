/**
 * Helpers for `using`.
 *
 * A disposer must not throw: beside an earlier error, the caller would get a SuppressedError, which no `catch` recognizes.
 * So a last step that can fail, such as writing a checkpoint, belongs in a `finally` block. If a disposer throws all
 * the same, `errorData` reports the earlier error.
 */

export function disposable(end: () => void): Disposable {
  return { [Symbol.dispose]: end };
}

/** Returns the items as a list whose disposal ends all of them at the same time. */
export function disposedTogether<Items extends readonly AsyncDisposable[]>(
  items: Items,
): Items & AsyncDisposable {
  const end = async (): Promise<void> => {
    await Promise.all(items.map((item) => item[Symbol.asyncDispose]()));
  };
  return Object.assign(items, { [Symbol.asyncDispose]: end });
}

/** Listens until the disposal. Unlike `events.addAbortListener`, it ignores a signal that is already aborted. */
export function onAbort(signal: AbortSignal | undefined, listener: () => void): Disposable {
  signal?.addEventListener("abort", listener);
  return disposable(() => signal?.removeEventListener("abort", listener));
}
