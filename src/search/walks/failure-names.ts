/** A simulation reports each failure once. A failure is a property, except that a library can crash in several ways. */

export const NO_CRASH = "NoCrash";

/** Two crashes are one failure if their first lines differ only in numbers, such as indexes and addresses. */
export function crashName(text: string): string {
  return `${NO_CRASH} (${text
    .split("\n")[0]
    .replace(/\b(?:0x)?[a-f]*\d[\da-f]*\b|\d+/gi, "#")
    .replace(/#(?:[\s,]+#)+/g, "#")})`;
}

const CRASH_INTRODUCTION = "the library crashed: ";

/** Returns the message of a violation of NoCrash. */
export function crashMessage(text: string): string {
  return CRASH_INTRODUCTION + text;
}

export function failureName({ property, message }: { property: string; message: string }): string {
  const isCrash = property === NO_CRASH && message.startsWith(CRASH_INTRODUCTION);
  return isCrash ? crashName(message.slice(CRASH_INTRODUCTION.length)) : property;
}
