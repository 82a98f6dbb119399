/** What `dscheck spark` says where there is nothing to submit, or nothing to submit it with. With Spark: test/spark/real. */
import { chmodSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { expectPortable } from "../../../src/spark/spark-driver.ts";
import { NO_SPARK } from "../../support/platform.ts";
import { dscheck, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const JUGS = "specs/classic/die-hard.ts";
const CLUSTER = ["--master", "local-cluster[2,1,1024]", "--storage", "file:///levels"];

test.skipIf(NO_SPARK).each([
  [
    [JUGS, "--storage", "file:///levels"],
    151,
    "dscheck spark needs --master, such as --master spark://HOST:7077",
  ],
  [[JUGS, "--master", "yarn"], 151, "dscheck spark needs --storage, such as --storage hdfs:///dscheck/raft"],
  [[JUGS, "--master", "yarn", "--storage", "levels"], 151, "--storage levels: expected a URL"],
  [
    [JUGS, ...CLUSTER, "--partitions", "0"],
    151,
    "--partitions: expected a whole number from 1 to 999999, got 0",
  ],
  [[JUGS, ...CLUSTER, "--conf", "spark.cores"], 151, "--conf spark.cores: expected NAME=VALUE"],
  [
    [JUGS, ...CLUSTER, "--conf", "spark.submit.deployMode=cluster"],
    151,
    "the Spark driver must run on the same machine as dscheck; remove this setting",
  ],
  [[JUGS, ...CLUSTER, "--node", "nowhere"], 151, "--node nowhere: there is no such file"],
  [[JUGS, ...CLUSTER, "--simulate"], 151, "--simulate has no effect on spark; it is an option of check"],
  [
    [JUGS, ...CLUSTER, "--checkpoint", "kept"],
    151,
    "--checkpoint has no effect on spark; it is an option of check",
  ],
  [
    ["specs/etcd-pre-vote.ts", ...CLUSTER],
    151,
    "cannot be checked on Spark, because temporal properties require all states in the memory of one machine; select other properties with --property",
  ],
  [
    [JUGS, ...CLUSTER],
    153,
    "spark-submit was not found; run this command on a machine where Spark is installed, or set SPARK_HOME",
  ],
  [[JUGS, "--master", "local", "--storage", "file:///levels[1]"], 151, "use a path without them"],
])("%j", (words, code, message) => {
  const ran = dscheck(["spark", ...words, "--quiet"], undefined, {
    PATH: dirname(process.execPath),
    SPARK_HOME: scratch.directory,
  });
  expect(ran.stdout).toBe("");
  expect(ran.stderr).toContain(message);
  expect(ran.stderr.trim().split("\n")).toHaveLength(1);
  expect(ran.code).toBe(code);
});

test.skipIf(NO_SPARK).each([
  ["INIT Init NEXT Next VIEW Nothing", 150, "M.tla:6:1: VIEW Nothing is not supported on Spark"],
  ["INIT Init NEXT Next PROPERTY Ends", 151, "Ends cannot be checked on Spark"],
])("a TLA+ spec with %s is refused before Spark starts", (config, code, message) => {
  const definitions = "Init == x = 0\nNext == x' = 1\nEnds == <>(x = 1)\nNothing == 0";
  const spec = scratch.write("M.tla", `---- MODULE M ----\nVARIABLE x\n${definitions}\n====\n`);
  const ran = dscheck(["spark", spec, "--config", scratch.write("other.cfg", config), ...CLUSTER, "--quiet"]);
  expect([ran.code, ran.stderr.split("\n")]).toEqual([code, [expect.stringContaining(message), ""]]);
});

test.skipIf(NO_SPARK)(
  "a Node.js that needs files beside it is refused before Spark starts, and one of a single file is not",
  () => {
    const loader = "error while loading shared libraries: libnode.so.127";
    const script = `#!/bin/sh\n[ -e "$(dirname "$0")/libnode.so" ] || { echo "${loader}" >&2; exit 127; }\n`;
    const node = scratch.write("node/bin/node", script);
    chmodSync(node, 0o755);
    scratch.write("node/bin/libnode.so", "");
    expect(() => expectPortable(node, scratch.directory)).toThrow(
      `${node} cannot be sent to the cluster: a copy of this binary in another directory failed to start (${loader}). Download Node.js from nodejs.org`,
    );
    writeFileSync(node, "#!/bin/sh\n");
    expect(() => expectPortable(node, scratch.directory)).not.toThrow();
    expect(readdirSync(scratch.directory)).not.toContain("node-alone");
  },
);

test.skipIf(NO_SPARK).each([
  ["JAVA_HOME is not set", "Spark requires Java, which was not found; install Java 17, or set JAVA_HOME"],
  ["env: python3: not found", "the Spark driver requires Python 3, which was not found"],
  ["ModuleNotFoundError: No module named 'pyspark'", "Python cannot find the module pyspark"],
  ["java.net.ConnectException: refused", "Spark exited with code 1: java.net.ConnectException: refused"],
])("spark-submit ends with %s", (said, message) => {
  const home = join(scratch.directory, "spark");
  mkdirSync(join(home, "bin"), { recursive: true });
  const program = join(home, "bin/spark-submit");
  writeFileSync(program, `#!/bin/sh\necho "${said}" >&2\nexit 1\n`, { mode: 0o755 });
  const ran = dscheck(["spark", JUGS, ...CLUSTER, "--quiet"], undefined, { SPARK_HOME: home });
  expect(ran.stderr).toContain(message);
  expect(ran.stderr.trim().split("\n")).toHaveLength(1);
  expect(ran.code).toBe(153);
});

test.runIf(NO_SPARK)("on Windows it is refused", () => {
  expect(dscheck(["spark", JUGS, ...CLUSTER])).toEqual({
    code: 153,
    stdout: "",
    stderr:
      "dscheck: dscheck spark does not run on Windows; start it in WSL or on a machine of the cluster\n",
  });
});
