/** Running the built command as a user does. */
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { IS_FULL } from "../support/full.ts";
import { type Ran, runWarm } from "./warm/warm-process.ts";

export type { Ran };

export const ROOT = fileURLToPath(new URL("../../", import.meta.url));
export const BINARY = join(ROOT, "bin", "dscheck.js");

/** These read standard input, serve until a signal, start Spark, or measure the memory of their process. */
const WORDS_FOR_NEW_PROCESS = /^(repl|explore|spark|-|--watch|--max-memory(=.*)?|--maxMemory(=.*)?)$/;

/** Node.js or the C library reads these only at the start. A test that sets TMPDIR checks what is left after the exit. */
const VARIABLES_FOR_NEW_PROCESS = /^(NODE_|GLIBC_|LC_|LANG$|TZ$|TMPDIR$)/;

/** Runs `dscheck` with words, by default in the repository's root. Uses the warm process where it can. */
export function dscheck(words: readonly string[], cwd = ROOT, environment: NodeJS.ProcessEnv = {}): Ran {
  const needsNewProcess =
    words.some((word) => WORDS_FOR_NEW_PROCESS.test(word)) ||
    Object.keys(environment).some((name) => VARIABLES_FOR_NEW_PROCESS.test(name));
  if (IS_FULL || needsNewProcess) return inNewProcess(words, cwd, environment);
  return runWarm({ words, cwd, env: { ...cleanEnvironment(), ...environment } });
}

/** Like `dscheck`, for tests of how the process starts and ends, and of what it leaves behind. */
export function inNewProcess(words: readonly string[], cwd = ROOT, environment: NodeJS.ProcessEnv = {}): Ran {
  return ran(
    spawnSync(process.execPath, [BINARY, ...words], {
      cwd,
      env: { ...cleanEnvironment(), ...environment },
      encoding: "utf8",
    }),
  );
}

/** Runs a module of the repository with node; there `dscheck` is this package, as built. */
export function runModule(path: string, words: readonly string[] = []): Ran {
  return ran(
    spawnSync(process.execPath, [join(ROOT, path), ...words], {
      cwd: ROOT,
      env: cleanEnvironment(),
      encoding: "utf8",
    }),
  );
}

function ran({ status, stdout, stderr }: SpawnSyncReturns<string>): Ran {
  return { code: status, stdout, stderr };
}

/** Without the test runner's own settings, and without extra certificates: Node.js may read them at each start. */
export function cleanEnvironment(): NodeJS.ProcessEnv {
  const {
    NODE_OPTIONS: _options,
    FORCE_COLOR: _force,
    NO_COLOR: _none,
    NODE_EXTRA_CA_CERTS: _extra,
    ...rest
  } = process.env;
  return rest;
}

/** What a user's shell has: also without the settings that `npm test` hands down, but for where packages come from. */
export function usersEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(cleanEnvironment()).filter(
    ([name]) => !/^npm_/i.test(name) || /^npm_config_(registry|cache|userconfig)$/i.test(name),
  );
  const { NODE_EXTRA_CA_CERTS } = process.env;
  return {
    ...Object.fromEntries(kept),
    NODE_EXTRA_CA_CERTS,
    NO_COLOR: "1",
    DSCHECK_TYPES: undefined,
    DSCHECK_ONE_MODEL: undefined,
    npm_config_update_notifier: "false",
  };
}

/** A directory of its own for a test's files; outside the repository. */
export class Scratch {
  readonly directory = realpathSync.native(mkdtempSync(join(tmpdir(), "dscheck-test-")));

  /** Writes a file and returns its path. */
  write(name: string, text: string | Uint8Array): string {
    const path = join(this.directory, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
    return path;
  }

  remove(): void {
    rmSync(this.directory, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** A smallest spec; `model` and `parameters` are the texts inside its braces. */
export function specText({ model = "", parameters = "", before = "" } = {}): string {
  return `import { defineSpec, integer } from "dscheck";
${before}
export default defineSpec({
  name: "small",
  parameters: { ${parameters} },
  model(m, p) {
    const on = m.cell("on", false);
    m.action("Switch", {}, (s) => s.set(on, !s.get(on)));
    ${model}
  },
});
`;
}
