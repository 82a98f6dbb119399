/** `dscheck tlc`: a check with TLC's command line, files and exit codes. */
import { randomInt } from "node:crypto";
import { EXIT, UserError } from "../../check/errors.ts";
import type { FinishedRun } from "../../check/in-this-process.ts";
import { shellCommand } from "../../check/shell.ts";
import { type Arguments, parseArguments } from "../arguments.ts";
import { checkAndReport } from "../check/check-command.ts";
import { formatOf } from "../raw-options.ts";
import { print } from "../terminal.ts";
import { closingLines } from "./closing-lines.ts";
import { dumpsOf, writeDumps } from "./dumps.ts";
import { numberOf, type TlcRun, translate, wrongFlag } from "./flags.ts";
import { simulation } from "./simulation.ts";
import type { WalkOptions } from "./walks.ts";

/** Options of a check that random walks cannot follow, and those that have no place in this command. */
const NOT_SIMULATED =
  /^(continue|checkpoint|disk|max-(depth|states|memory)|trust-.*|no-(symmetry|audit)|audit)$/;
const NOT_TAKEN = /^(watch|minimal-faults|simulate|seed)$/;

export async function tlcCommand(line: readonly string[]): Promise<number> {
  const run = translate(line);
  const dumps = dumpsOf(run);
  const seed = seedOf(run);
  const walks = run.given.has("-simulate") ? walksOf(run, seed ?? randomInt(2 ** 31)) : null;
  if (walks === null && seed !== undefined) run.idle.set("-seed", "the search draws nothing at random");
  const given = checkOf(run, walks !== null);
  for (const why of new Set(run.idle.values())) {
    const flags = [...run.idle].filter(([, its]) => its === why).map(([flag]) => flag);
    process.stderr.write(`dscheck: no effect of ${flags.join(", ")}: ${why}\n`);
  }
  const json = formatOf(given) === "json";
  const again = shellCommand(["tlc", ...line, ...(seed === undefined ? ["-seed", String(walks?.seed)] : [])]);
  let checked: FinishedRun;
  try {
    checked = await checkAndReport(given, json, walks === null ? undefined : simulation(walks, again));
  } catch (error) {
    throw error instanceof UserError && error.isOfConfig ? new UserError(EXIT.option, error.message) : error;
  }
  if (!json) await print(closingLines(checked, run.given.has("-tool")));
  if (checked.report.exitCode !== EXIT.interrupted) await writeDumps(dumps, given, checked);
  return given.values.has("expect") ? checked.report.exitCode : exitCodeOf(checked, run);
}

function checkOf(run: TlcRun, isSimulated: boolean): Arguments {
  const given = parseArguments(["check", ...run.words]);
  for (const name of [...given.flags, ...given.values.keys()]) {
    if (NOT_TAKEN.test(name)) throw wrongFlag(`dscheck tlc does not take --${name}; see dscheck tlc --help`);
    if (!isSimulated || !NOT_SIMULATED.test(name)) continue;
    const flag = ["-recover", `-${name}`].find((one) => run.given.has(one)) ?? `--${name}`;
    throw wrongFlag(`${flag} is not supported with -simulate; remove one`);
  }
  return run.given.has("-recover") ? { ...given, flags: new Set([...given.flags, "resume"]) } : given;
}

/** TLC's seeds have 64 bits and a sign; those of dscheck have 31 bits. */
function seedOf({ given }: TlcRun): number | undefined {
  const [text] = given.get("-seed") ?? [];
  if (text !== undefined && !/^-?\d+$/.test(text)) throw wrongFlag(`-seed ${text}: write a whole number`);
  return text === undefined ? undefined : Number(BigInt.asUintN(64, BigInt(text)) % 2n ** 31n);
}

function walksOf(run: TlcRun, seed: number): WalkOptions {
  let count = Number.POSITIVE_INFINITY;
  let file: string | null = null;
  for (const setting of run.given.get("-simulate")![0]?.split(",") ?? []) {
    if (/^num=[1-9]\d*$/.test(setting)) count = Number(setting.slice("num=".length));
    else if (/^file=./.test(setting)) file = setting.slice("file=".length);
    else
      throw wrongFlag(
        `-simulate ${setting} is not supported; write num=N or num=N,file=PREFIX, with N above 0`,
      );
  }
  if (file !== null && !Number.isFinite(count)) throw wrongFlag(`-simulate file=${file} also needs num=N`);
  // For TLC a depth of -1 is no limit.
  const depth = run.given.get("-depth")?.[0] === "-1" ? 2 ** 31 - 1 : (numberOf(run, "-depth") ?? 100);
  return { count, depth, seed, file };
}

/** The codes of a check are TLC's, apart from these. */
function exitCodeOf({ report, result }: FinishedRun, { given }: TlcRun): number {
  const by = result.stopped?.by;
  if (report.exitCode === EXIT.stopped && (by === "sample" || (by === "seconds" && given.has("-dstopafter"))))
    return EXIT.ok;
  return report.exitCode;
}
