/**
 * Controls a Spark driver (driver.py): starts it with `spark-submit`, or waits for the user to run it in an existing
 * session. Requests go one at a time through a socket that only this user can open. A driver can serve many searches.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { realpathSync, statSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { delimiter, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { EXIT, oneLine, UserError } from "../base/errors.ts";
import { copyToScratch, removeTree } from "../base/files/scratch.ts";
import { removeDirectory, temporaryDirectory } from "../base/os/temporary-directory.ts";
import { after } from "../base/os/timers.ts";
import { hashOf, toolHash } from "../check/load/content-hash.ts";
import { frameOf, LENGTHS_BYTES, lengthsIn, type SparkFrame } from "./frames.ts";
import { whyEnded, whyFailed } from "./setup/failures.ts";

export interface SparkDriverOptions {
  /** The value for `spark-submit --master`, or `session:PATH` to wait for the user's own driver at socket PATH. */
  readonly master: string;
  /** Spark settings, as `name=value`. */
  readonly settings: readonly string[];
  /** The path of the Node.js binary to send to the cluster. */
  readonly node: string;
}

/** Files and directories that are sent to the cluster, each with its name there. */
export type SentFiles = readonly (readonly [file: string, name: string])[];

/**
 * Turns off the optimizing compiler of the driver's Java. The driver runs much code a few times for each level, so that
 * compiler costs more than it saves. The user's own options come later, and override this one.
 */
const JAVA_OPTIONS = "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m";

/** The driver must run on this machine to reach the socket, whatever the default of the site is. */
const DEPLOY_MODE = ["--deploy-mode", "client"];

const SESSION = "session:";

/** How long Spark may take to shut down before it is killed. */
const END_MS = 20_000;

/** The number of recent chunks of Spark's log to keep, for explaining why it ended. */
const LOG_MAX = 1000;

const PACKAGE_URL = new URL("../../", import.meta.url);
export const DIST_URL = new URL("dist/", PACKAGE_URL);
export const IMMUTABLE_URL = import.meta.resolve("immutable/dist/immutable.es.js");

export class SparkDriver {
  /** The directory for the socket, and for testing a copy of Node.js. */
  readonly #scratch = temporaryDirectory("dscheck-spark");
  /** The spark-submit process; null if the driver runs in the user's own Spark session. */
  readonly #child: ChildProcess | null;
  readonly #log: string[] = [];
  #socket: Socket | null = null;
  #received: Buffer[] = [];
  #ended: UserError | null = null;
  /** Called when the driver connects, sends bytes, or ends. */
  #changed: () => void = () => {};

  constructor({ master, settings, node }: SparkDriverOptions) {
    // Test `node` only if it is the running binary. A binary that the user named may be for another kind of machine.
    if (node === process.execPath) expectPortable(node, this.#scratch);
    const path = master.startsWith(SESSION) ? master.slice(SESSION.length) : join(this.#scratch, "socket");
    const ended = (why: string): void => {
      server.close();
      this.#ended ??= new UserError(EXIT.system, why);
      this.#changed();
    };
    const server = createServer((socket) => {
      server.close();
      this.#socket = socket;
      socket.on("error", () => {});
      // For a child process, wait for the process's own "close" event instead, which explains better why it ended.
      if (this.#child === null) socket.once("close", () => ended("the Spark driver process has exited"));
      socket.on("data", (bytes: Buffer) => {
        this.#received.push(bytes);
        this.#changed();
      });
      this.#changed();
    });
    server.once("error", (error) => ended(`cannot open a socket for the Spark driver: ${error.message}`));
    server.listen(path);
    if (master.startsWith(SESSION)) {
      this.#child = null;
      return;
    }
    const given = ["spark.ui.showConsoleProgress=false", ...settings].flatMap((one) => ["--conf", one]);
    const driver = fileURLToPath(new URL("./driver.py", import.meta.url));
    // Give Spark its own process group, so that Ctrl-C reaches only this process, which then shuts Spark down.
    this.#child = spawn(sparkSubmit(), ["--master", master, ...DEPLOY_MODE, ...given, driver, path], {
      stdio: ["ignore", "pipe", "pipe"],
      detached: true,
      env: { ...process.env, SPARK_SUBMIT_OPTS: `${JAVA_OPTIONS} ${process.env.SPARK_SUBMIT_OPTS ?? ""}` },
    });
    for (const stream of [this.#child.stdout!, this.#child.stderr!])
      stream.setEncoding("utf8").on("data", (text: string) => {
        this.#log.push(text);
        if (this.#log.length > LOG_MAX) this.#log.shift();
      });
    this.#child.once("error", (error) => ended(`spark-submit did not start: ${error.message}`));
    this.#child.once("close", (code, signal) => ended(whyEnded(signal ?? code!, this.#log.join(""))));
  }

  /** Sends Node.js, this package and Immutable.js to the cluster. `name` becomes the Spark application's name. */
  async start(name: string, node: string): Promise<void> {
    const immutable = fileURLToPath(IMMUTABLE_URL);
    const files: SentFiles = [
      [node, "node"],
      [fileURLToPath(DIST_URL), "dist"],
      [fileURLToPath(new URL("package.json", PACKAGE_URL)), "package.json"],
      [immutable, "node_modules/immutable/dist/immutable.es.js"],
      [join(dirname(immutable), "../package.json"), "node_modules/immutable/package.json"],
    ];
    await this.ask({ name, build: hashOf(toolHash() + realpathSync(node)), files });
  }

  /** Sends a request and returns the answer. Throws a UserError if Spark fails, or has ended. */
  async ask<Head>(head: object, data?: Uint8Array): Promise<SparkFrame<Head>> {
    await this.#until(() => this.#socket !== null);
    for (const part of frameOf(head, data)) this.#socket!.write(part);
    const lengths = lengthsIn(await this.#take(LENGTHS_BYTES));
    const text = await this.#take(lengths.text);
    const answer = { head: JSON.parse(text.toString()) as Head, data: await this.#take(lengths.data) };
    const { error } = answer.head as { readonly error?: string };
    if (error !== undefined) throw new UserError(EXIT.system, whyFailed(error, this.#log.join("")));
    return answer;
  }

  async #until(isSo: () => boolean): Promise<void> {
    while (!isSo()) {
      if (this.#ended !== null) throw this.#ended;
      await new Promise<void>((resolve) => {
        this.#changed = resolve;
      });
    }
  }

  async #take(length: number): Promise<Buffer> {
    await this.#until(() => this.#received.reduce((sum, bytes) => sum + bytes.length, 0) >= length);
    const all = this.#received.length === 1 ? this.#received[0] : Buffer.concat(this.#received);
    this.#received = all.length === length ? [] : [all.subarray(length)];
    return all.subarray(0, length);
  }

  /** Shuts Spark down. If `isDone`, Spark is idle, so closing the socket is enough to make it exit. */
  async end(isDone: boolean): Promise<void> {
    const child = this.#child;
    if (child === null) this.#socket?.end();
    else if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) {
      const { pid } = child;
      const exited = new Promise<void>((resolve) => child.once("exit", () => resolve()));
      if (isDone) this.#socket?.end();
      else child.kill("SIGTERM");
      using _timer = after(END_MS, () => process.kill(-pid, "SIGKILL"));
      await exited;
    }
    removeDirectory(this.#scratch);
  }
}

/** Returns the path of spark-submit. Throws a UserError if there is none. */
function sparkSubmit(): string {
  const { SPARK_HOME, PATH } = process.env;
  const places = [
    ...(SPARK_HOME === undefined ? [] : [join(SPARK_HOME, "bin")]),
    ...(PATH ?? "").split(delimiter).filter((place) => place !== ""),
  ];
  const found = places
    .map((place) => join(place, "spark-submit"))
    .find((file) => statSync(file, { throwIfNoEntry: false })?.isFile() === true);
  if (found === undefined)
    throw new UserError(
      EXIT.system,
      "spark-submit was not found; run this command on a machine where Spark is installed, or set SPARK_HOME",
    );
  return found;
}

/**
 * Copies `node` into the empty `directory`, and throws a UserError if the copy does not start. The binary from nodejs.org
 * runs alone. The builds of Debian, Ubuntu and conda-forge need a shared library, which a cluster's machines lack.
 */
export function expectPortable(node: string, directory: string): void {
  const copy = join(directory, "node-alone");
  copyToScratch(realpathSync(node), copy);
  const { status, stderr, error } = spawnSync(copy, ["--version"], { encoding: "utf8" });
  removeTree(copy);
  if (status === 0) return;
  const why = oneLine(error?.message ?? stderr);
  throw new UserError(
    EXIT.system,
    `${node} cannot be sent to the cluster: a copy of this binary in another directory failed to start (${why}). Download Node.js from nodejs.org, and pass the path of its node binary with --node`,
  );
}
