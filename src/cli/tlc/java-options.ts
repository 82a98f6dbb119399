/** Reads TLC's system properties from the environment variables in which Java looks for options. */

/** Only these properties affect TLC. The others are often set for all Java programs of a machine. */
const OF_TLC = /^-D(tlc2\.|TLA-Library=)/;

/** Adds the properties to a command line, in Java's order: the last value of a property counts. */
export function withJavaOptions(line: readonly string[], environment: NodeJS.ProcessEnv): string[] {
  const propertiesIn = (name: string): string[] =>
    wordsOf(environment[name] ?? "").filter((word) => OF_TLC.test(word));
  return [
    ...propertiesIn("JAVA_TOOL_OPTIONS"),
    ...propertiesIn("JDK_JAVA_OPTIONS"),
    ...line,
    ...propertiesIn("_JAVA_OPTIONS"),
  ];
}

/** Splits a text at white space outside quotes, and removes the quotes. */
function wordsOf(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replaceAll(/"([^"]*)"|'([^']*)'/g, "$1$2"));
}
