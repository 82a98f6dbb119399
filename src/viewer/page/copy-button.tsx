/** A button that copies a text to the clipboard and shows whether that worked. */
import { useState } from "preact/hooks";
import type { View } from "../ui-state.ts";

interface CopyProps {
  readonly label: string;
  /** Returns the text to copy. If the result is null, the button shows the message `without`. */
  readonly text: () => string | Promise<string | null>;
  readonly without?: string;
  readonly view: View;
}

export function CopyButton({ label, text, without = "", view }: CopyProps) {
  const [said, say] = useState<string | null>(null);
  const copy = async (): Promise<void> => {
    const made = await text();
    const told =
      made === null ? without : (await copyText(made)) ? "Copied" : "The browser does not allow to copy";
    say(told);
    view.notice.value = told;
    setTimeout(() => say(null), 2000);
  };
  return (
    <button type="button" class="copy" onClick={() => void copy()}>
      {said ?? label}
    </button>
  );
}

/** Copies a text. Falls back to `execCommand`, because some browsers deny the clipboard API to file: pages. */
async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    const area = document.createElement("textarea");
    area.value = text;
    document.body.append(area);
    area.select();
    const done = document.execCommand("copy");
    area.remove();
    return done;
  }
}
