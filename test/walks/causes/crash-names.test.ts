/** The names of crashes whose texts have several lines, and the entries of `--known` that accept them. */
import { describe, expect, test } from "vitest";
import { withoutLineNumbers } from "../../../src/walks/causes/error-texts.ts";
import { causeOf } from "../../../src/walks/causes/names.ts";
import { type CausedFailure, isListed, needsTrace } from "../../../src/walks/causes/traced.ts";
import { crashName } from "../../../src/walks/failure-names.ts";

const CRASH = { message: "no entry", where: "append", root: "/home/ann", line: 17 };

const TEXTS: Readonly<Record<string, (crash: typeof CRASH) => string>> = {
  Python: ({ message, where, root, line }) => `Traceback (most recent call last):
  File "${root}/driver.py", line 9, in <module>
    step()
  File "${root}/log.py", line ${line}, in ${where}
    return entries[key]${line === CRASH.line ? "" : "\n           ~~~~~~~^^^^^"}
KeyError: '${message}'
`,
  Java: ({ message, where, line }) => `java.lang.RuntimeException: step failed
\tat raft.Node.step(Node.java:${line})
Caused by: java.lang.NullPointerException: ${message}
\tat java.base/java.util.Objects.requireNonNull(Objects.java:233)
\tat raft.Log.${where}(Log.java:${line})
\t... ${line} more`,
  Go: ({ message, where, root, line }) => `panic: step failed [recovered]
\tpanic: ${message}

goroutine ${line} [running]:
runtime/debug.Stack()
\t${root}/go/src/runtime/debug/stack.go:24 +0x5e
main.serve.func1()
\t${root}/main.go:30 +0xab
panic({0x4a1b20?, 0xc0000${line}?})
\t${root}/go/src/runtime/panic.go:770 +0x132
example.org/raft.(*log).${where}(0xc0000${line}, {0x0, 0xff})
\t${root}/log.go:${line} +0x1d

goroutine 2 [sleep]:
main.${line === CRASH.line ? "tick" : "wait"}()
\t${root}/main.go:50 +0x1d`,
  Rust: ({ message, where, root, line }) => `thread 'main' panicked at src/log.rs:${line}:5:
${message}
stack backtrace:
   0: rust_begin_unwind
   1: core::panicking::panic_fmt
   2: core::option::expect_failed
   3: raft::log::Log::${where}
             at ${root}/src/log.rs:${line}:5`,
  Node: ({
    message,
    where,
    root,
    line,
  }) => `AssertionError [ERR_ASSERTION]: Expected values to be strictly equal:

'${message}' !== 'entry'

    at Log.${where} (file://${root}/log.js:${line}:3)
    at file://${root}/driver.js:4:1
    at ModuleJob.run (node:internal/modules/esm/module_job:${line}:25)`,
};

describe.each(Object.entries(TEXTS))("a crash of %s", (_, textOf) => {
  const name = crashName(textOf(CRASH));

  test.each([{ message: "no term" }, { where: "compact" }, { line: 18 }])(
    "gets another name with %o",
    (change) => {
      expect(crashName(textOf({ ...CRASH, ...change }))).not.toBe(name);
    },
  );

  test("keeps all but its line numbers on another machine, and after an edit", () => {
    const moved = crashName(textOf({ ...CRASH, root: "/srv/build/raft", line: 204 }));
    expect(withoutLineNumbers(moved)).toBe(withoutLineNumbers(name));
  });
});

test("names never change, because users list them in --known", () => {
  expect(crashName("index 7 of /var/log\n")).toBe("NoCrash (index # of /var/log)");
  expect(Object.values(TEXTS).map((textOf) => crashName(textOf(CRASH)))).toMatchInlineSnapshot(`
    [
      "NoCrash (Traceback (most recent call last): {KeyError: 'no entry' in append ~278800415:17})",
      "NoCrash (java.lang.RuntimeException: step failed {Caused by: java.lang.NullPointerException: no entry in raft.Node.step ~2270858727:17})",
      "NoCrash (panic: step failed [recovered] {panic: no entry in example.org/raft.(log).append ~3436943278:17})",
      "NoCrash (thread 'main' panicked at src/log.rs:#:#: {no entry in raft::log::Log::append ~2554821669:17})",
      "NoCrash (AssertionError [ERR_ASSERTION]: Expected values to be strictly equal: {'no entry' !== 'entry' in Log.append ~321366518:17})",
    ]
  `);
});

describe("an entry of --known that fits only roughly", () => {
  const naming = { routine: [], direct: [] };
  const listed = ["NoCrash (panic) at Put", "NoCrash (panic) at Get"];
  const having = (...traced: CausedFailure[]) => ({ ...naming, listed, traced });

  function crash(text: string, action = "Put"): CausedFailure {
    const alarm = { failure: crashName(text), warning: null, thrown: null, stepCount: 1 };
    const trace = { steps: [{ action, isDelivery: false, type: null }], alarm, earlier: [] };
    return { cause: causeOf(trace, naming, []), failure: alarm.failure, isWarning: false };
  }
  const one = crash("panic\nno entry");

  test("accepts the only crash that fits it", () => {
    expect(isListed(one, having(one, crash("panic\nno term", "Get")))).toBe(true);
    expect(needsTrace(one, having(one))).toBe(false);
  });

  test.each(["panic\nno term", "panic"])("does not accept it beside %j, but its whole name does", (text) => {
    const known = having(one, crash(text));
    expect(isListed(one, known)).toBe(false);
    expect(isListed(one, { ...known, listed: [one.cause.name] })).toBe(true);
  });

  test("accepts a crash that has moved, but no second crash in its function", () => {
    const [old, moved] = [17, 30].map((line) => crash(TEXTS.Java({ ...CRASH, line })));
    expect(isListed(moved, { ...having(moved), listed: [old.cause.name] })).toBe(true);
    expect(isListed(moved, { ...having(moved, old), listed: [old.cause.name] })).toBe(false);
  });

  test("gets a trace of its own, so that it accepts no other crash later", () => {
    expect(needsTrace(one, having(crash("panic\nno entry", "Get")))).toBe(true);
  });
});
