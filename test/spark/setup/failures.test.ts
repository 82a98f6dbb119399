/** The one line that explains a failure of Spark. On real Spark: test/spark/real/configured.test.ts. */
import { expect, test } from "vitest";
import { addressLimitMessage, whyEnded, whyFailed } from "../../../src/spark/setup/failures.ts";

const FRAME = "\tat org.apache.spark.deploy.SparkSubmit.error(SparkSubmit.scala:1045)";
const MAIN = 'Exception in thread "main"';
const SHUTDOWN = "26/01/01 10:00:00 INFO ShutdownHookManager: Shutdown hook called";

test.each([
  [[`${MAIN} a.SparkException: wrong master`, FRAME], "code 1: a.SparkException: wrong master"],
  [[`${MAIN} a.Exception: outer`, FRAME, "Caused by: b.IOException: inner", FRAME], "b.IOException: inner"],
  [[`${MAIN} a.Exception: outer`, "Caused by: b.NullPointerException"], "a.Exception: outer"],
  [["Error: Not allowed to specify max heap", "Usage: spark-submit"], "code 1: Error: Not allowed"],
  [["spark-env.sh: Permission denied"], "code 1: spark-env.sh: Permission denied"],
  [[FRAME], "code 1: no error message"],
  [["spark-class: line 71: /old jdk/bin/java: No such file or directory"], "not found at /old jdk/bin/java;"],
  [["\tjava.lang.UnsupportedClassVersionError: Main"], "does not run on this version of Java"],
  [["Error occurred during initialization of VM", "Too small maximum heap"], "Java: Too small maximum heap"],
  [["find-spark-home: line 40: python3.99: command not found"], "not found as python3.99;"],
  [[`${MAIN} java.io.IOException: Cannot run program "/opt/py": error=2`], "not found as /opt/py;"],
])("the log %j gives its cause", (lines, cause) => {
  expect(whyEnded(1, [...lines, SHUTDOWN, ""].join("\n"))).toContain(cause);
});

test("a signal is named instead of an earlier exception", () => {
  expect(whyEnded("SIGKILL", "a.IOException: harmless")).toMatch(/^Spark was killed by SIGKILL;/);
});

test("a request fails with the exception of its task, or with the reason why Spark has stopped", () => {
  const ofJava = `An error occurred\n: a.SparkException: Job aborted.\n${FRAME}`;
  expect(whyFailed(ofJava, "")).toBe("Spark: a.SparkException: Job aborted.");
  expect(whyFailed(`${ofJava}\nRuntimeError: lost`, "")).toBe("Spark: RuntimeError: lost");
  expect(whyFailed(ofJava, "ERROR Application has been killed. Reason: removed\n")).toBe(
    "Spark has stopped the application: removed",
  );
});

test.each([
  [
    "Python in worker has different version: 3.10 than that in driver: 3.11, PySpark",
    "3.10, but the driver has 3.11;",
  ],
  [
    "Python in worker has different version 3.9 than that in driver 3.10, PySpark",
    "3.9, but the driver has 3.10;",
  ],
  ['No FileSystem for scheme "s3"', "no connector for s3:// in --storage"],
  ["Class org.apache.hadoop.fs.s3a.S3AFileSystem not found", "lacks org.apache.hadoop.fs.s3a.S3AFileSystem,"],
])("the error %j gets a remedy", (error, message) => {
  expect(whyFailed(`An error occurred\n: a.Exception: ${error}\n${FRAME}`, "")).toContain(message);
});

test("spark.executor.pyspark.memory is blamed only if it is set, and only for a lack of memory", () => {
  const limit = (value: string) => ({ "spark.executor.pyspark.memory": value });
  const failure = "cannot reserve address space for --max-memory 1.00 GiB; raise the system limit";
  expect(addressLimitMessage(failure, limit("2g"))).toMatch(/pyspark\.memory=2g.*1\.00 GiB\); set it to 0/);
  expect(addressLimitMessage(failure, limit("0m"))).toBeNull();
  expect(addressLimitMessage(failure, {})).toBeNull();
  expect(addressLimitMessage("java.lang.OutOfMemoryError: Java heap space", limit("2g"))).toBeNull();
  expect(addressLimitMessage("x is not a function", limit("2g"))).toBeNull();
});
