/** The colour theme. The browser keeps the user's choice across reloads, unless it refuses storage to the page. */
import { effect, type Signal } from "@preact/signals";

export type Theme = "light" | "dark" | "system";

const KEY = "dscheck-theme";

/** Restores the stored theme, and then applies and stores each change. */
export function followTheme(theme: Signal<Theme>): void {
  const stored = withStorage((storage) => storage.getItem(KEY));
  if (stored === "light" || stored === "dark") theme.value = stored;
  effect(() => {
    const now = theme.value;
    document.documentElement.style.colorScheme = now === "system" ? "" : now;
    withStorage((storage) => (now === "system" ? storage.removeItem(KEY) : storage.setItem(KEY, now)));
  });
}

/** Returns null in a sandboxed frame, as on some CI systems, where even reading `localStorage` throws. */
function withStorage<T>(use: (storage: Storage) => T): T | null {
  try {
    return use(localStorage);
  } catch {
    return null;
  }
}
