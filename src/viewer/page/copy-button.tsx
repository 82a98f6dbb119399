/** A button that copies a text, and says whether it did. */
import { useState } from "preact/hooks";
import type { View } from "../view.ts";

interface CopyProps {
  readonly label: string;
  /** Null where there is nothing to copy, which `without` then says. */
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

/** Some browsers give pages from files no clipboard; there the old way works. */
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
