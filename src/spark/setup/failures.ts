/** Reduces the logs and tracebacks of Spark to one line with the cause of a failure. */
import type { SparkSettings } from "./settings.ts";

/** A pattern in Spark's text, and a message for the user. `$1` and `$2` in the message stand for the pattern's groups. */
type KnownCause = readonly [pattern: RegExp, message: string];

const WRONG_JAVA: KnownCause = [
  /(UnsupportedClassVersionError|getSubject is (?:not supported|supported only))/,
  "Spark does not run on this version of Java ($1); install Java 17, and set JAVA_HOME to its directory",
];

const NO_PYTHON =
  "the Spark driver requires Python 3, which was not found as $1; install Python 3, or set PYSPARK_PYTHON to its path";

const CAUSES_OF_EXIT: readonly KnownCause[] = [
  [
    /JAVA_HOME is not set|java: (?:command )?not found|Unable to locate a Java/i,
    "Spark requires Java, which was not found; install Java 17, or set JAVA_HOME",
  ],
  [
    /: ([^:\n]*\/bin\/java): No such file/,
    "Spark requires Java, which was not found at $1; set JAVA_HOME to the directory of Java 17",
  ],
  WRONG_JAVA,
  [/find-spark-home: line \d+: (.+): (?:command not found|No such file)/, NO_PYTHON],
  [/(python[\d.]*): (?:command )?not found/, NO_PYTHON],
  [/"main" java\.io\.IOException: Cannot run program "([^"]+)"/, NO_PYTHON],
  [
    /No module named '?pyspark/,
    "Python cannot find the module pyspark; use spark-submit from a Spark installation that includes pyspark",
  ],
  [/^(.+)\nError: Could not create the Java Virtual Machine/m, "Spark cannot start Java: $1"],
  [/^Error occurred during initialization of VM\n(.+)/m, "Spark cannot start Java: $1"],
];

const CAUSES_OF_ERROR: readonly KnownCause[] = [
  WRONG_JAVA,
  [
    /Lost task .*Cannot run program "([^"]*python[^"]*)"/,
    "a Spark executor cannot run $1; install Python 3 on every machine, and set PYSPARK_PYTHON to its path there",
  ],
  [
    /Python in worker has different version:? (.+?) than that in driver:? (\d+\.\d+)/,
    "a Spark executor has Python $1, but the driver has $2; install one minor version on every machine, and set PYSPARK_PYTHON to its path",
  ],
  [
    /No FileSystem for scheme:? "?([\w+.-]+)/,
    "Spark has no connector for $1:// in --storage; add its jars with spark.jars. For Amazon S3, use s3a:// and the jars of hadoop-aws",
  ],
  [
    /Class (\S+FileSystem) not found/,
    "Spark lacks $1, the connector for --storage; add its jars with spark.jars",
  ],
];

/** After these events, every request fails with an unrelated error. Only the log has the cause. */
const CAUSES_OF_STOP: readonly KnownCause[] = [
  [
    /All masters are unresponsive/,
    "the Spark master does not answer; check that it runs, and check the host and port in --master",
  ],
  [/Application has been killed\. Reason: (.+)/, "Spark has stopped the application: $1"],
];

/** A line that names an exception of Python or Java, as opposed to a stack frame. */
const EXCEPTION = /^(?:[\w$]+\.)*[\w$]*(?:Error|Exception)(?:: |$)/;

/** Java's words before an exception. Python puts a colon before the outermost exception of Java. */
const JAVA_PREFIX = /^(?:Exception in thread "[^"]*"|Caused by:|:) /;

const FRAME_OR_CHATTER = /^(?:at |\.\.\. \d+ more|WARNING: |$)|\b(?:INFO|WARN)\b/;

/** The ways in which Node.js and Python fail if they lack address space. */
const LACK_OF_SPACE =
  /cannot reserve address space|executor exited with code (?:-\d+|1):|allocation failed|\bMemoryError|Python worker exited/;

/** Explains why spark-submit has ended, with an exit code or by a signal. */
export function whyEnded(ending: number | NodeJS.Signals, log: string): string {
  if (typeof ending === "string")
    return `Spark was killed by ${ending}; run the same command again to resume`;
  const known = knownCause([...CAUSES_OF_EXIT, ...CAUSES_OF_STOP], log);
  if (known !== null) return known;
  const lines = linesOf(log).filter((line) => !FRAME_OR_CHATTER.test(line));
  const cause = lastException(lines) ?? lines.findLast((line) => /error/i.test(line)) ?? lines.at(-1);
  return `Spark exited with code ${ending}: ${cause ?? "no error message"}`;
}

/** Explains why a request has failed with the traceback `error`. */
export function whyFailed(error: string, log: string): string {
  const known = knownCause(CAUSES_OF_STOP, log) ?? knownCause(CAUSES_OF_ERROR, error);
  if (known !== null) return known;
  const lines = linesOf(error);
  // An exception without Java's prefix is that of a Python task, which Java's exceptions only wrap.
  return `Spark: ${lines.find((line) => EXCEPTION.test(line)) ?? lastException(lines) ?? lines[0]}`;
}

/**
 * Returns a better message if spark.executor.pyspark.memory explains the failure of a task, or else null. Spark makes that
 * setting a hard limit on Python's address space, which Node.js inherits. dscheck does not override the setting, since
 * that would also shrink the executor's container.
 */
export function addressLimitMessage(failure: string, settings: SparkSettings): string | null {
  const limit = settings["spark.executor.pyspark.memory"] ?? "0";
  if (Number.parseInt(limit, 10) === 0 || !LACK_OF_SPACE.test(failure)) return null;
  const [symptom] = failure.replace(/^Spark: (?:RuntimeError: )?/, "").split(";");
  return `a task failed under spark.executor.pyspark.memory=${limit}, which limits the address space of Node.js (${symptom}); set it to 0, and add that memory to spark.executor.memoryOverhead`;
}

function knownCause(causes: readonly KnownCause[], text: string): string | null {
  for (const [pattern, message] of causes) {
    const match = pattern.exec(text);
    if (match !== null) return message.replace(/\$(\d)/g, (_, group) => match[group]);
  }
  return null;
}

/** Returns the last exception, which is the most specific cause. An exception with a message takes precedence. */
function lastException(lines: readonly string[]): string | undefined {
  const exceptions = lines
    .map((line) => line.replace(JAVA_PREFIX, ""))
    .filter((line) => EXCEPTION.test(line));
  return exceptions.findLast((line) => line.includes(": ")) ?? exceptions.at(-1);
}

function linesOf(text: string): string[] {
  return text.split("\n").map((line) => line.trim());
}
