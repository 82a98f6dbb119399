/** Reads TLC's system properties from the environment variables in which Java looks for options. */
import { isSupportedProperty } from "./flags.ts";

/** Only these properties affect TLC. The others are often set for all Java programs of a machine. */
const OF_TLC = /^-D(tlc2\.|TLA-Library=)/;

const BEFORE_LINE = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"];
const AFTER_LINE = ["_JAVA_OPTIONS"];

/** Adds the supported properties to a command line, in Java's order: the last value of a property counts. */
export function withJavaOptions(line: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  const supportedIn = (name: string): string[] => propertiesIn(environment[name]).filter(isSupportedProperty);
  return [...BEFORE_LINE.flatMap(supportedIn), ...line, ...AFTER_LINE.flatMap(supportedIn)];
}

/** Names each other property of TLC, with its variable. They are not refused, because they may be meant for the real TLC. */
export function unsupportedJavaOptions(environment: NodeJS.ProcessEnv): string[] {
  return [...BEFORE_LINE, ...AFTER_LINE].flatMap((name) =>
    propertiesIn(environment[name])
      .filter((property) => !isSupportedProperty(property))
      .map((property) => `${property} in ${name}`),
  );
}

function propertiesIn(text = ""): string[] {
  return wordsOf(text).filter((word) => OF_TLC.test(word));
}

/** Splits a text at white space outside quotes, and removes the quotes. */
function wordsOf(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}
