/**
 * A session of `dscheck repl`: holds the current path and executes the user's lines. The model lives in a separate
 * thread (repl-thread.ts), so that Ctrl-C can abort a spec function or an expression without ending the session.
 */

import { EXIT, UserError } from "../../base/errors.ts";
import { writeOutput } from "../../base/files/outputs.ts";
import { shellWord } from "../../base/os/shell.ts";
import { plural } from "../../base/text/layout.ts";
import { attempt } from "../../check/command-line/files.ts";
import { expectWritable, inputsAtRisk, outputOf } from "../../check/command-line/output-files.ts";
import { specFrom } from "../../check/command-line/report-files.ts";
import { paint, width } from "../../check/command-line/terminal.ts";
import { DoubtLog } from "../../check/doubts/doubt-log.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { type ChoiceSequence, linkText, type StateAnswer } from "../../viewer/explore/api.ts";
import { COMMAND_NAMES, type CommandName, commandIn, helpLines, wrongLine } from "./commands.ts";
import { replText } from "./repl-text.ts";
import type { Beginning, ReplOpening } from "./repl-thread.ts";

/** The default of --max-states for `until`. A model with three servers takes about ten seconds to get this far. */
const STATES_MAX = 10_000;

/** After this many ms of searching, `until` tells the user that Ctrl-C stops it. */
const SILENCE_MS = 1000;

/** How long a search may take to return its partial result after Ctrl-C, before its thread is terminated. */
const PATIENCE_MS = 1000;

type ReplThread = SpecThread<typeof import("./repl-thread.ts")>;

type Print = (text: string) => Promise<void>;

interface Loaded {
  readonly thread: ReplThread;
  readonly opened: ReplOpening;
  readonly here: StateAnswer;
}

/** Loads the spec, and prints the first state or the given path. */
export async function beginSession(beginning: Beginning, print: Print): Promise<ReplSession> {
  const thread = startThread();
  const opened = await thread.call("open", beginning);
  const here = await thread.call("describe", opened.path);
  const session = new ReplSession(beginning, print, { thread, opened, here });
  await session.printOpening();
  return session;
}

export class ReplSession {
  readonly #beginning: Beginning;
  readonly #print: Print;
  /** Non-zero if a search must stop; read by `find` in repl-thread.ts. */
  readonly #stop = new Int32Array(new SharedArrayBuffer(4));
  #thread: ReplThread;
  #opened: ReplOpening;
  /** The last state of the path. */
  #here: StateAnswer;
  #saidOutdated = false;

  constructor(beginning: Beginning, print: Print, { thread, opened, here }: Loaded) {
    this.#beginning = beginning;
    this.#print = print;
    this.#thread = thread;
    this.#opened = opened;
    this.#here = here;
  }

  async printOpening(): Promise<void> {
    const texts = this.#texts();
    const here = this.#here;
    await this.#say(texts.opening(this.#opened.set));
    // If the session starts with a given path, print all of its steps.
    await this.#say(
      here.steps.length > 1 ? texts.trace(here) : [...texts.lastStep(here), ...texts.news(here, null)],
    );
    await this.#offer();
  }

  /** Handles Ctrl-C. A search stops and reports its partial result; any other work is terminated with its thread. */
  interrupt(): void {
    const busy = this.#thread;
    // Pairs with the atomic load in `find` (repl-thread.ts), which tests the flag before every state.
    if (Atomics.exchange(this.#stop, 0, 1) === 0)
      setTimeout(() => {
        if (Atomics.load(this.#stop, 0) !== 0) busy.interrupt();
      }, PATIENCE_MS).unref();
    else busy.interrupt();
  }

  /** Executes a line. Returns false if it ends the session. Throws a UserError if the line fails. */
  async run(line: string): Promise<boolean> {
    Atomics.store(this.#stop, 0, 0);
    try {
      const text = line.trim();
      if (text === "" || text.startsWith("//")) return true;
      const command = this.#commandIn(text);
      if (command?.name === "quit") return false;
      if (command !== null) await this.#runCommand(command.name, command.rest);
      else if (!(await this.#takeStep(text))) await this.#evaluate(text);
      await this.#reportOutdated();
      return true;
    } catch (error) {
      if (this.#thread.hasFailed) await this.#restart(error as Error);
      throw error;
    } finally {
      Atomics.store(this.#stop, 0, 0);
    }
  }

  /** Returns the completions of a line in the form that readline expects. */
  complete(line: string): [string[], string] {
    const actions = this.#here.offers.map(({ action }) => action);
    const whole = [...actions, ...COMMAND_NAMES].filter((one) => line !== "" && one.startsWith(line));
    if (whole.length > 0) return [whole, line];
    const [word] = /[\w$]+$/.exec(line) ?? [""];
    const before = line.slice(0, line.length - word.length);
    const names = before.endsWith(".") ? this.#fields() : this.#opened.names;
    return [word === "" && !before.endsWith(".") ? [] : names.filter((name) => name.startsWith(word)), word];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#thread[Symbol.asyncDispose]();
  }

  #commandIn(text: string) {
    const actions = this.#opened.run.declared.actions.map(({ name }) => name);
    return commandIn(text, [...this.#opened.names, ...actions]);
  }

  async #runCommand(name: Exclude<CommandName, "quit">, rest: string): Promise<void> {
    switch (name) {
      case "back":
        return this.#goBackTo(this.#here.steps.length - 1 - numberIn(rest === "" ? "1" : rest, "back"));
      case "goto":
        return this.#goBackTo(numberIn(rest, "goto"));
      case "until":
        return this.#until(rest);
      case "state":
        this.#expectState();
        return this.#say(this.#texts().state(this.#here));
      case "steps": {
        const lines = this.#texts().stepList(this.#here, rest);
        return this.#say(
          lines.length > 0 ? lines : [rest === "" ? "no step is enabled" : `no enabled step matches ${rest}`],
        );
      }
      case "trace":
        this.#expectState();
        return this.#say(this.#texts().trace(this.#here));
      case "save":
        return this.#save(rest);
      case "link":
        return this.#say(this.#links());
      case "reload":
        return this.#reload();
      case "help":
        return this.#say(helpLines(width(), this.#isTla()));
    }
  }

  /** Takes the step that `text` names by number or action. Returns false if `text` does not name a step. */
  async #takeStep(text: string): Promise<boolean> {
    const { offers, path } = this.#here;
    if (/^\d+$/.test(text)) {
      const at = Number(text) - 1;
      if (offers[at] === undefined)
        throw wrongLine(
          offers.length === 0
            ? "no step is enabled in this state"
            : `there is no step ${text}; choose 1 to ${offers.length}`,
        );
      await this.#advance([...path, at]);
      return true;
    }
    const bare = (action: string): string => action.replaceAll(/\s+/g, "");
    const exact = offers.flatMap(({ action }, at) => (bare(action) === bare(text) ? [at] : []));
    const [, name = text] = /^([\w $]+?)\s*\(.*\)$/s.exec(text) ?? [];
    const { actions, variables } = this.#opened.run.declared;
    const isNamed = (one: { readonly name: string }): boolean => one.name === name;
    if (exact.length === 0 && (!actions.some(isNamed) || variables.some(isNamed))) return false;
    const meant =
      exact.length > 0 || name !== text
        ? exact
        : offers.flatMap(({ actionName }, at) => (actionName === name ? [at] : []));
    if (meant.length === 1) {
      await this.#advance([...path, meant[0]]);
      return true;
    }
    const enabled = offers.map(({ action }) => action);
    const hint = didYouMean(text, enabled, '; type "steps" to list the enabled steps');
    if (meant.length === 0) throw wrongLine(`${text} is not enabled in this state${hint}`);
    const choices = meant.map((at) => `${at + 1} (${`${offers[at].action} ${offers[at].detail}`.trim()})`);
    throw wrongLine(`${text} is ambiguous; type a step number: ${choices.join(" or ")}`);
  }

  async #evaluate(text: string): Promise<void> {
    this.#expectState();
    const { value, names } = await this.#thread.call("evaluate", this.#here.path, text);
    this.#opened = { ...this.#opened, names };
    await this.#say(this.#texts().result(value, text, this.#here));
  }

  async #until(text: string): Promise<void> {
    this.#expectState();
    const { path } = this.#here;
    const statesMax = this.#beginning.options.search.statesMax ?? STATES_MAX;
    const says = (): unknown => process.stdout.isTTY && this.#print("(Press Ctrl-C to stop the search.)\n");
    const silence = setTimeout(says, SILENCE_MS);
    const found = await this.#thread
      .call("find", path, text, statesMax, this.#stop)
      .finally(() => clearTimeout(silence));
    const looked = `${plural(found.states, "state")}, up to ${plural(found.depth, "step")} from here`;
    if (found.path === null)
      throw wrongLine(
        found.ended === "all"
          ? `the expression is false in every state that is reachable from here${found.isCut ? " within the bounds" : ""} (${plural(found.states, "state")})`
          : `no matching state was found in ${looked}; ${found.ended === "limit" ? `the state limit was reached. Restart the repl with a higher --max-states. For a faster search, run dscheck check with ${this.#isTla() ? "the negated expression as an INVARIANT" : "the expression in m.reachable()"}` : "the search was interrupted"}`,
      );
    if (found.path.length === path.length) await this.#say(["The expression is already true in this state."]);
    else await this.#advance(found.path);
  }

  async #save(file: string): Promise<void> {
    const { run } = this.#opened;
    const output = outputOf(
      "scenario",
      file,
      await inputsAtRisk({ specs: [this.#beginning.file], values: new Map() }, [file]),
    );
    expectWritable(`save ${file}`, output);
    const text = await this.#thread.call("scenario", this.#here.path, specFrom({ run })(file));
    attempt(`cannot write ${file}`, () => writeOutput(output, text));
    await this.#say([
      `Saved ${plural(this.#here.steps.length - 1, "step")} to ${file}. To replay: npx dscheck replay ${shellWord(file)}`,
    ]);
  }

  async #reload(): Promise<void> {
    const { opened: reloaded, remark } = await this.#thread.call("reload", this.#here.path);
    this.#opened = reloaded;
    await this.#moveTo(this.#opened.path);
    this.#saidOutdated = false;
    await this.#say([`Reloaded${remark === null ? "" : `; ${remark}`}.`, ...this.#texts().place(this.#here)]);
    await this.#offer();
  }

  /** Advances to `path`, which must extend the current path, and prints each new step. */
  async #advance(path: ChoiceSequence): Promise<void> {
    let news: string[] = [];
    for (let length = this.#here.path.length + 1; length <= path.length; length++) {
      const before = this.#here;
      await this.#extendTo(path.slice(0, length));
      const separated = news.length > 0 ? [""] : [];
      news = this.#texts().news(this.#here, before.steps.length === 0 ? null : before);
      await this.#say([...separated, ...this.#texts().lastStep(this.#here), ...news]);
    }
    await this.#offer();
  }

  /** Goes back to the state after step number `step`. */
  async #goBackTo(step: number): Promise<void> {
    const last = this.#here.steps.length - 1;
    if (step < 0 || step > last)
      throw wrongLine(
        last <= 0
          ? "cannot go back: no step has been taken yet"
          : `the path has ${plural(last, "step")}; ${step < 0 ? "cannot go back past the initial state" : `there is no step ${step}`}`,
      );
    await this.#moveTo(this.#here.path.slice(0, step + 1));
    await this.#say(this.#texts().place(this.#here));
    await this.#offer();
  }

  async #moveTo(path: ChoiceSequence): Promise<void> {
    this.#here = await this.#thread.call("describe", path);
  }

  /** Like `#moveTo`, for a path that extends the current one. The thread sends only the new steps. */
  async #extendTo(path: ChoiceSequence): Promise<void> {
    const { steps } = this.#here;
    const answer = await this.#thread.call("describe", path, steps.length);
    this.#here = { ...answer, from: 0, steps: [...steps, ...answer.steps] };
  }

  async #offer(): Promise<void> {
    await this.#say(["", ...this.#texts().offerList(this.#here)]);
  }

  /** Replaces a terminated thread, and restores the path if the spec is unchanged. Then throws `error` with a doubt. */
  async #restart(error: Error): Promise<never> {
    const { path, digest } = this.#here;
    await this.#thread[Symbol.asyncDispose]();
    this.#thread = startThread();
    this.#opened = await this.#thread.call("open", this.#beginning);
    await this.#moveTo(path);
    const isSame = this.#here.digest === digest;
    if (!isSame) await this.#moveTo([]);
    throw new UserError(
      error instanceof UserError ? error.code : EXIT.system,
      `${error.message}; ${isSame ? "your steps are kept, but the values that you stored with NAME = EXPRESSION are lost" : "the spec has changed since it was loaded, so all your steps were undone"}`,
    );
  }

  async #reportOutdated(): Promise<void> {
    if (this.#saidOutdated || !(await this.#thread.call("isOutdated"))) return;
    this.#saidOutdated = true;
    await this.#say([paint().unsure('The spec has changed on disk; type "reload" to load it.')]);
  }

  #expectState(): void {
    if (this.#here.steps.length === 0) throw wrongLine("there is no state yet; pick an initial state first");
  }

  #links(): string[] {
    const { path, digest } = this.#here;
    const { command } = this.#opened.run;
    const link = `${command} --at ${linkText({ path, digest })}`;
    return [link, link.replace(" repl ", " explore ")];
  }

  /** Returns the names of all record fields in the current state, for completion. */
  #fields(): string[] {
    const found = new Set<string>();
    const collect = (value: unknown): void => {
      if (typeof value !== "object" || value === null) return;
      for (const [name, part] of Object.entries(value)) {
        if (!Array.isArray(value) && !name.startsWith("#")) found.add(name);
        collect(part);
      }
    };
    for (const variable of Object.values(this.#here.steps.at(-1)?.state ?? {})) collect(variable);
    return [...found].sort();
  }

  #texts() {
    return replText(this.#opened.run, { paint: paint(), width: width() });
  }

  #isTla(): boolean {
    return this.#opened.run.declared.notation !== undefined;
  }

  async #say(lines: readonly string[]): Promise<void> {
    await this.#print(`${lines.join("\n")}\n`);
  }
}

function startThread(): ReplThread {
  return new SpecThread(new URL("./repl-thread.js", import.meta.url), { onDoubt: new DoubtLog().add });
}

function numberIn(text: string, command: CommandName): number {
  if (/^\d{1,6}$/.test(text)) return Number(text);
  throw wrongLine(`${command} ${text}: expected a whole number of at most six digits`);
}
