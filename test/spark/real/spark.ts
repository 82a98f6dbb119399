/** Two executors on this machine, and checks by them. The built package, as users run it. */

import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { SearchOnce } from "../../../src/check/attempts/run-attempts.ts";
import type { ReportedDoubt } from "../../../src/report/doubts.ts";
import type { CheckReport } from "../../../src/report/formats/json.ts";

export const EXECUTORS = "local-cluster[2,1,1024]";

/** Processes that live for minutes do not earn back what Java's second compiler takes. */
const SHORT_LIVED = ["driver", "executor"].map(
  (process) => `spark.${process}.extraJavaOptions=-XX:TieredStopAtLevel=1`,
);

const require = createRequire(import.meta.url);
const built = {
  ...(require("../../../dist/check/run/in-this-process.js") as typeof import("../../../src/check/run/in-this-process.ts")),
  ...(require("../../../dist/check/options/options.js") as typeof import("../../../src/check/options/options.ts")),
  ...(require("../../../dist/spark/spark-driver.js") as typeof import("../../../src/spark/spark-driver.ts")),
  ...(require("../../../dist/spark/spark-search.js") as typeof import("../../../src/spark/spark-search.ts")),
};

export type RawOptions = import("../../../src/check/options/options.ts").RawOptions;

/** What does not depend on who has the states: all but time, memory, workers, and what only all values or states give. */
export type Lasting = Omit<
  CheckReport,
  "time" | "memory" | "workers" | "secondOpinion" | "summary" | "advice"
>;

function lasting(report: CheckReport): Lasting {
  const {
    time: _,
    memory: __,
    workers: ___,
    // Its commands name the place of the search.
    advice: ____,
    secondOpinion: _____,
    attempts: ______,
    shortAudit: _______,
    spark: ________,
    // It puts several of the fields above into words.
    summary: _________,
    assumed = [],
    conclusion,
    notes,
    ...rest
  } = report;
  return {
    ...rest,
    ...(notes && { notes: notes.map(withoutUnsentType) }),
    assumed: withoutAudit(assumed),
    conclusion: { ...conclusion, assumed: withoutAudit(conclusion.assumed) },
  };
}

/** Only a search in memory has all messages, and so can name a type that is never sent. */
function withoutUnsentType(note: ReportedDoubt): ReportedDoubt {
  return { ...note, message: note.message.replace(/(is never enabled: no message) .*/, "$1") };
}

/** Only a search on Spark has a short audit, which assumes the states that it has not reached. */
function withoutAudit(claims: readonly string[]): string[] {
  return claims.filter((claim) => !claim.endsWith("in the states that were not audited"));
}

export async function inMemory(path: string, raw: RawOptions): Promise<Lasting> {
  const options = built.checkOptions({ ...raw, audit: false, maxMemory: "2GiB", workers: 1 }, "program");
  return lasting((await built.checkHere(path, options, {})).report);
}

export interface Watch {
  /** Where the levels are; else a place of their own. */
  readonly storage?: string;
  /** The default is 2; null takes the number of a stored search. */
  readonly partitions?: number | null;
  /** Called before a level is expanded. */
  readonly onLevel?: (depth: number) => void;
}

export interface Spark {
  check(path: string, raw: RawOptions, watch?: Watch): Promise<Lasting>;
  /** A directory for the levels of a search. */
  storage(): string;
  end(): Promise<void>;
  /** Ends Spark in the middle of whatever it does. */
  kill(): Promise<void>;
}

export async function startSpark(settings: readonly string[] = [], master = EXECUTORS): Promise<Spark> {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-levels-"));
  const driver = new built.SparkDriver({
    master,
    settings: [...SHORT_LIVED, ...settings],
    node: process.execPath,
  });
  await driver.start("dscheck tests", process.execPath);
  let count = 0;
  const storage = (): string => pathToFileURL(join(directory, String(++count))).href;
  return {
    storage,
    async check(path, raw, { storage: url = storage(), partitions = 2, onLevel = () => {} } = {}) {
      const options = built.checkOptions({ ...raw, audit: false, maxMemory: "512MiB" }, "program");
      const searchWith: SearchOnce = (spec, search, hooks) =>
        built.searched(async () => driver, { url, partitions }, spec, search, { ...hooks, notify: () => {} });
      return lasting(
        (await built.checkHere(path, options, { onProgress: ({ depth }) => onLevel(depth) }, searchWith))
          .report,
      );
    },
    async end() {
      await driver.end(true);
      rmSync(directory, { recursive: true, force: true });
    },
    async kill() {
      await driver.end(false);
      rmSync(directory, { recursive: true, force: true });
    },
  };
}
