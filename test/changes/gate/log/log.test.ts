/** The table of `dscheck ci`, the lines below it, and its progress in a pipe. */
import { expect, test, vi } from "vitest";
import { ciRowLines } from "../../../../src/changes/gate/gate-text.ts";
import { footnoteLines } from "../../../../src/changes/gate/log/footnotes.ts";
import { progressOf } from "../../../../src/changes/gate/log/progress.ts";
import { nameColumnsOf } from "../../../../src/changes/gate/log/table.ts";
import type { Progress } from "../../../../src/search/result.ts";
import { ciRow, PLAIN, reportInput, result, run } from "../../../report/results.ts";

test("the table fits 80 columns with long names and large counts", () => {
  const states = { ...result().states, distinct: 123_456_789 };
  const input = reportInput(result({ verdict: "holds-within", states, seconds: 725 }));
  const rows = [
    ciRow(0, input, { name: "twenty-letters-in-it" }),
    ciRow(1, input, { name: "specs/raft.ts nodes=3 ##[error]", cached: true }),
    ciRow(2, null, { name: "last", why: "interrupted" }),
  ];
  const style = { paint: PLAIN.paint, nameColumns: nameColumnsOf(rows), isVerbose: false };
  expect(rows.flatMap((row) => ciRowLines(row, style))).toEqual([
    "ok      twenty-letters-in-it  holds within bounds  123,456,789 states  12:05 min",
    "ok      specs/raft.ts nodes=3 #\\u0023[error]",
    "                              holds within bounds  123,456,789 states     cached",
    "not run last                  interrupted",
  ]);
});

test("each assumption is listed once, even if the checks combine it with different ones", () => {
  const rows = [["disk"], ["disk", "entries"], ["disk"]].map((simplifications, at) => {
    const shortcuts = {
      on: [],
      isRecorded: false,
      simplifications,
      tests: [],
      untested: [],
      switchedOff: [],
    };
    return ciRow(at, reportInput(result(), run({ shortcuts, assumed: ["no lies"] })), { name: `c${at}` });
  });
  expect(footnoteLines(rows)).toEqual([
    "",
    "In all checks:",
    '  ASSUMED, not checked: no lies; the shortcut "disk" hides no violation (always',
    "  on, so not tested).",
    "In c1:",
    '  ASSUMED, not checked: the shortcut "entries" hides no violation (always on, so',
    "  not tested).",
    "",
  ]);
});

test("a pipe gets a line after a minute, and then one every five minutes", () => {
  const written: string[] = [];
  let seconds = 0;
  using _clock = vi.spyOn(performance, "now").mockImplementation(() => 1000 * seconds);
  const options = { checkCount: 2, isVerbose: false };
  const line = progressOf({ write: (text) => written.push(text) }, { index: 0, name: "basic" }, options);
  for (; seconds < 600; seconds++) line.show({ distinct: seconds, queued: 5 } as Progress);
  expect(written).toEqual([
    "check 1 of 2, basic: 60 states, 5 queued after 1:00\n",
    "check 1 of 2, basic: 360 states, 5 queued after 6:00\n",
  ]);
});
