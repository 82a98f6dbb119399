/** A button that copies a text to the clipboard and shows whether that worked. */
import { useState } from "preact/hooks";
import type { UiState } from "../ui-state.ts";

interface CopyProps {
  readonly label: string;
  /** Returns the text to copy. If the result is null, the button shows the message `without`. */
  readonly text: () => string | Promise<string | null>;
  readonly without?: string;
  readonly ui: UiState;
}

export function CopyButton({ label, text, without = "", ui }: CopyProps) {
  const [status, setStatus] = useState<string | null>(null);
  const copy = async (): Promise<void> => {
    const made = await text();
    const message =
      made === null ? without : (await copyText(made)) ? "Copied" : "The browser blocked copying";
    setStatus(message);
    ui.notice.value = message;
    setTimeout(() => setStatus(null), 2000);
  };
  return (
    <button type="button" class="copy" onClick={() => void copy()}>
      {status ?? label}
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
