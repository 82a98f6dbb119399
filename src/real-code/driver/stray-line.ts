/** Finds the line that a driver should not have printed. A log line before an answer makes that answer the surplus line. */

const ANSWER_FIELDS = ["view", "crashed", "protocol"];
const QUOTED_CHARACTERS = 80;

function isAnswer(line: string): boolean {
  try {
    const fields = Object.keys(JSON.parse(line));
    // A log record may have the field "error" too, but not alone.
    return fields.join() === "error" || ANSWER_FIELDS.some((field) => fields.includes(field));
  } catch {
    return false;
  }
}

/** Completes the sentence "the driver ...", given more `lines` than commands. */
export function strayLineFailure(lines: readonly string[]): string {
  const stray = lines.find((line) => line.trim() !== "" && !isAnswer(line)) ?? lines.at(-1)!;
  return `printed a line that answers no command (${stray.trim().slice(0, QUOTED_CHARACTERS)})`;
}
