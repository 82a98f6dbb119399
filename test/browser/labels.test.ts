/** No label of the diagram overlaps a message line, a mark or another label, as the browser draws them. */
// @module-tag costly
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { htmlReport } from "../../src/report/formats/html.ts";
import { dscheck } from "../cli/binary.ts";
import type { Browser, Page } from "../tools/playwright.ts";
import { syntheticInput } from "../viewer/synthetic.ts";
import { launchBrowser } from "./chromium.ts";

const directory = mkdtempSync(join(tmpdir(), "dscheck-labels-"));
let browser: Browser;

/** A client asks three replicas twice, and needs two answers. Each round makes the messages of the last one stale. */
const ROUNDS = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "rounds", parameters: {}, model(m) {
  const replicas = m.scalarset("replica", 3);
  const clients = m.scalarset("client", 1);
  const promised = m.perNode("promised", replicas, 0);
  const round = m.perNode("round", clients, 0);
  const got = m.perNode("got", clients, 2);
  const asks = m.network("asks", replicas, { kind: "bag", from: clients });
  const answers = m.network("answers", clients, { kind: "bag", from: replicas });
  m.action("Ask", { c: clients }, (s, { c }) => {
    const ballot = s.get(round, c) + 1;
    if (s.get(got, c) < 2 || ballot > 3) return;
    return s.set(round, c, ballot).set(got, c, 0).send(asks, replicas.map((to) => ({ type: "Prepare", from: c, to, ballot })));
  });
  m.receive("HandlePrepare", asks, "Prepare", (s, { from, to, ballot }) =>
    ballot < s.get(promised, to) ? s : s.set(promised, to, ballot).send(answers, { type: "Promise", from: to, to: from, ballot }));
  m.receive("HandlePromise", answers, "Promise", (s, { to, ballot }) =>
    ballot < s.get(round, to) ? s : s.update(got, to, (n) => n + 1));
  m.ignore(asks, promised, (mine, { ballot }) => ballot < mine);
  m.ignore(answers, round, (mine, { ballot }) => ballot < mine);
  m.invariant("SomeLags", (s) => replicas.some((r) => s.get(promised, r) < 3));
} });
`;

beforeAll(async () => {
  browser = await launchBrowser();
  const report = (name: string): string[] => ["--workers", "1", "--report", `html=${join(directory, name)}`];
  writeFileSync(join(directory, "rounds.ts"), ROUNDS);
  dscheck([join(directory, "rounds.ts"), ...report("rounds.html")]);
  dscheck(["specs/raft.ts", "--set", "bug=commit-old-term", ...report("raft.html")]);
  writeFileSync(join(directory, "faults.html"), htmlReport(syntheticInput([40], 5)));
});

afterAll(async () => {
  await browser.close();
  rmSync(directory, { recursive: true, force: true });
});

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The members of an SVG path that the test uses; the tests are compiled without the browser's types. */
interface Drawn {
  getTotalLength(): number;
  getPointAtLength(length: number): { matrixTransform(matrix: unknown): { x: number; y: number } };
  getScreenCTM(): unknown;
}

/** Returns the text of each label, and whether its box overlaps something else. */
function labelsOf(page: Page): Promise<{ text: string; collides: boolean }[]> {
  return page.locator("svg.lanes").evaluate((svg) => {
    // The bounding box of a bent line is mostly empty, so take a small box around each of its points.
    const points = [...svg.querySelectorAll(".line-path")].flatMap((line) => {
      const path = line as unknown as Drawn;
      return Array.from({ length: Math.ceil(path.getTotalLength() / 4) }, (_, n): Box => {
        const { x, y } = path.getPointAtLength(4 * n).matrixTransform(path.getScreenCTM());
        return { left: x - 1, right: x + 1, top: y - 1, bottom: y + 1 };
      });
    });
    const shapes = [
      ...svg.querySelectorAll(".line-head, .line-open, .line-ring, .line-fork, .mark, .text text"),
    ];
    return [...svg.querySelectorAll(".text text")].map((label) => {
      const own: Box = label.getBoundingClientRect();
      const others = shapes.filter((one) => one !== label).map((one): Box => one.getBoundingClientRect());
      const collides = [...points, ...others].some(
        (box) => box.left < own.right && own.left < box.right && box.top < own.bottom && own.top < box.bottom,
      );
      return { text: label.textContent ?? "", collides };
    });
  });
}

test.each([
  ["rounds.html", 1400, "ballot"],
  ["rounds.html", 500, "ballot"],
  ["raft.html", 1400, "RequestVote"],
  ["faults.html", 1400, "lost"],
  ["faults.html", 1000, "lost"],
])("%s, %i pixels wide", async (file, width, expected) => {
  const page = await browser.newPage({ viewport: { width, height: 2000 } });
  await page.goto(pathToFileURL(join(directory, file)).href);
  await page.locator(".title").waitFor();
  if (file === "faults.html") await page.getByRole("button", { name: "Show all steps" }).click();
  await page.locator("svg.lanes .text").first().waitFor();
  const labels = await labelsOf(page);
  await page.close();
  expect(labels.filter(({ collides }) => collides)).toEqual([]);
  expect(labels.map(({ text }) => text).join()).toContain(expected);
  expect(labels.map(({ text }) => text).join()).not.toContain("discarded");
});
