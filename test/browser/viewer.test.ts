/** The trace viewer as its reader uses it: opened from a file, by keyboard, mouse and address, light and dark. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { htmlReport } from "../../src/report/formats/html.ts";
import { dscheck } from "../cli/binary.ts";
import type { Browser, BrowserContextOptions, Locator, Page } from "../tools/playwright.ts";
import { AXE } from "../tools/playwright.ts";
import { syntheticInput, withCauses, withEnding } from "../viewer/synthetic.ts";
import { launchBrowser } from "./chromium.ts";

const directory = mkdtempSync(join(tmpdir(), "dscheck-viewer-"));

let browser: Browser;
let pages: Page[] = [];

beforeAll(async () => {
  browser = await launchBrowser();
  writeFileSync(join(directory, "small.html"), htmlReport(syntheticInput([40, 12], 3)));
  writeFileSync(join(directory, "five.html"), htmlReport(syntheticInput([40], 5)));
  writeFileSync(join(directory, "long.html"), htmlReport(syntheticInput([2000], 5)));
  writeFileSync(join(directory, "caused.html"), htmlReport(withCauses(syntheticInput([60], 3))));
  writeFileSync(join(directory, "none.html"), htmlReport(syntheticInput([], 3)));
  writeFileSync(join(directory, "loop.html"), htmlReport(withEnding(syntheticInput([40], 3), 30)));
  writeFileSync(join(directory, "stop.html"), htmlReport(withEnding(syntheticInput([40], 3), 40)));
  dscheck([
    "specs/classic/abd.ts",
    "--set",
    "bug=no-write-back",
    "--report",
    `html=${join(directory, "abd.html")}`,
  ]);
  const raft = ["check", "specs/raft.ts", "--set", "bug=commit-old-term", "--report"];
  dscheck([
    ...raft,
    `html=${join(directory, "raft.html")}`,
    "--report",
    `json=${join(directory, "raft.json")}`,
  ]);
});

afterEach(async () => {
  await Promise.all(pages.map((page) => page.context().close()));
  pages = [];
});

afterAll(async () => {
  await browser.close();
  rmSync(directory, { recursive: true, force: true });
});

/** These long traces open with their key steps, but their tests need all steps. */
const WHOLE = ["small.html", "five.html", "long.html"];

/** Opens a report, and fails the test when the page says anything to the console or asks for anything. */
async function open(file: string, address = "", options: BrowserContextOptions = {}): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1300, height: 800 }, ...options });
  const page = await context.newPage();
  pages.push(page);
  const url = pathToFileURL(join(directory, file)).href;
  const said: string[] = [];
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(String(error)));
  page.on("request", (request) => {
    const asked = request.url();
    if (!asked.startsWith(url) && !asked.startsWith("data:")) said.push(`asked for ${asked}`);
  });
  await page.goto(url + address);
  await page.locator("#announcer").waitFor({ state: "attached" });
  expect(said).toEqual([]);
  if (WHOLE.includes(file) && (await page.locator(".hidden-steps").count()) > 0)
    await page.keyboard.press("r");
  return page;
}

/** What the tests ask of an SVG path; the types of the browser are not those of Node. */
interface Drawn {
  getTotalLength(): number;
  getPointAtLength(length: number): {
    matrixTransform(by: unknown): { readonly x: number; readonly y: number };
  };
  getScreenCTM(): unknown;
}

/** The initial state of the first trace; without an address a page opens where it failed. */
const FIRST = "#v=1&s=0";

const announced = (page: Page): Promise<string> => page.locator("#announcer").innerText();
const stepOf = async (page: Page): Promise<number> => Number(/Step (\d+) of/.exec(await announced(page))![1]);

/** The rows in the page; fields to choose from have options too. */
const rowsOf = (page: Page): Locator => page.getByRole("listbox").getByRole("option");

describe("going through the steps", () => {
  test("by the keys that the help lists", async () => {
    const page = await open("small.html", FIRST);
    const press = async (key: string): Promise<number> => {
      await page.keyboard.press(key);
      return stepOf(page);
    };
    expect(await stepOf(page)).toBe(0);
    expect([await press("ArrowDown"), await press("j"), await press("ArrowRight")]).toEqual([1, 2, 3]);
    expect([await press("ArrowUp"), await press("k"), await press("ArrowLeft")]).toEqual([2, 1, 0]);
    expect(await press("k")).toBe(0);
    expect([await press("End"), await press("j"), await press("PageUp")]).toEqual([40, 40, 30]);
    expect([await press("Home"), await press("PageDown")]).toEqual([0, 10]);
    expect([await press("n"), await press("n"), await press("p")]).toEqual([17, 34, 17]);
  });

  test("by a click on a row, the slider, and the buttons", async () => {
    const page = await open("small.html", FIRST);
    await rowsOf(page).nth(4).click();
    expect(await stepOf(page)).toBe(4);
    await page.getByRole("slider").fill("20");
    expect(await stepOf(page)).toBe(20);
    await page.getByRole("button", { name: "Previous step" }).click();
    expect(await stepOf(page)).toBe(19);
  });

  test("an arrow key on the focused slider moves only one step", async () => {
    const page = await open("small.html", FIRST);
    await page.getByRole("slider").focus();
    await page.keyboard.press("ArrowRight");
    expect(await stepOf(page)).toBe(1);
  });

  test("letters typed into the search box trigger no keyboard command", async () => {
    const page = await open("small.html", FIRST);
    await page.keyboard.press("/");
    await page.keyboard.type("jjn?");
    expect(await page.getByRole("searchbox").inputValue()).toBe("jjn?");
    expect(await stepOf(page)).toBe(0);
  });

  test("the selected step stays in sight", async () => {
    const page = await open("small.html", FIRST);
    for (let n = 0; n < 25; n++) await page.keyboard.press("j");
    const row = page.getByRole("listbox").getByRole("option", { selected: true });
    const [box, frame] = [await row.boundingBox(), await page.getByRole("listbox").boundingBox()];
    expect(box!.y).toBeGreaterThanOrEqual(frame!.y);
    expect(box!.y + box!.height).toBeLessThanOrEqual(frame!.y + frame!.height);
  });
});

describe("the address", { tags: "costly" }, () => {
  test("is empty at first, and the page opens at the failure", async () => {
    expect(await stepOf(await open("small.html"))).toBe(40);
  });

  test("opens at the step that it names", async () => {
    const page = await open("small.html", "#v=2&s=7");
    expect(await announced(page)).toContain("Step 7 of 12");
    expect(await page.getByRole("combobox", { name: "Counterexample" }).inputValue()).toBe("1");
  });

  test("follows the selected step, and selects a step when it is edited", async () => {
    const page = await open("small.html", FIRST);
    await page.keyboard.press("PageDown");
    await page.waitForURL(/#v=1&s=10$/);
    await page.evaluate("location.hash = '#v=2&s=3'");
    await page.waitForFunction("document.getElementById('announcer').innerText.includes('Step 3 of 12')");
  });

  test("selects the last step if it names a later one", async () => {
    expect(await stepOf(await open("small.html", "#v=9&s=999"))).toBe(12);
  });
});

describe("what a step shows", { tags: "costly" }, () => {
  test("what it changed, before and after, and the messages", async () => {
    const page = await open("raft.html", "#v=1&s=1");
    const state = page.locator(".state");
    await state.locator("del", { hasText: "follower" }).waitFor();
    expect(await state.locator(".leaf.changed", { hasText: "role" }).innerText()).toMatch(
      /role\s*follower\s*→\s*candidate/,
    );
    expect(await page.locator(".messages").innerText()).toContain("n1→n2, n3 RequestVote");
  });

  test("a key shows only the changes, and a search shows only the matches", async () => {
    const page = await open("raft.html", "#v=1&s=1");
    const names = (): Promise<string[]> => page.locator(".state .tree .name").allInnerTexts();
    expect(await names()).toContain("requests");
    await page.keyboard.press("c");
    expect(await names()).not.toContain("requests");
    expect(await names()).toContain("votedFor");
    await page.keyboard.press("c");
    await page.keyboard.press("/");
    await page.keyboard.type("candid");
    expect(await page.locator(".state mark").allInnerTexts()).toEqual(["candid"]);
    expect(await names()).not.toContain("n3");
  });

  test("why the property failed: the values it read, with a link to the step that wrote each", async () => {
    const page = await open("raft.html", "#v=1&s=10");
    const why = page.locator(".why");
    expect(await why.locator("tr", { hasText: "commitIndex" }).innerText()).toMatch(/0\s*→\s*1/);
    await why
      .getByRole("link", { name: /step 6, Timeout/ })
      .first()
      .click();
    expect(await announced(page)).toMatch(/^Step 6 of 10: Timeout\(n2\)\./);
  });

  test("the other enabled steps", async () => {
    const page = await open("raft.html", "#v=1&s=1");
    const enabled = await page.locator(".enabled").innerText();
    expect(enabled).toContain("Timeout(n2)");
    expect(enabled).not.toContain("Timeout(n1)");
  });

  test("a message ends before the ring of a step that the property depends on", async () => {
    const page = await open("raft.html");
    const covered = await page.locator(".diagram").evaluate((diagram) => {
      const rings = [...diagram.querySelectorAll(".mark-relevant")].map((ring) =>
        ring.getBoundingClientRect(),
      );
      return [...diagram.querySelectorAll(".line.received .line-path")].filter((line) => {
        const path = line as unknown as Drawn;
        const end = path.getPointAtLength(path.getTotalLength()).matrixTransform(path.getScreenCTM());
        return rings.some((ring) => {
          const centre = { x: ring.x + ring.width / 2, y: ring.y + ring.height / 2 };
          return Math.hypot(end.x - centre.x, end.y - centre.y) < ring.width / 2 + 5;
        });
      }).length;
    });
    expect(covered).toBe(0);
  });

  test("losses, copies, crashes and faults are drawn in shapes of their own, and named", async () => {
    const page = await open("five.html", "#v=1&s=17");
    const drawn = (what: string): Promise<number> => page.locator(`.lanes ${what}`).count();
    expect(await drawn(".line.lost .line-open")).toBeGreaterThan(0);
    expect(await drawn(".line.copy .line-inner")).toBeGreaterThan(0);
    expect(await drawn(".line.waiting .line-ring")).toBeGreaterThan(0);
    const labels = (await page.locator(".lanes .text").allTextContents()).join();
    expect(labels).toContain("lost");
    expect(labels).toContain("copy");
    expect(await page.getByRole("list", { name: "Legend" }).innerText()).toContain(
      "still in flight when the trace ends",
    );
  });
});

describe("the explanation of the failure", () => {
  test("comes first, and each step that it names can be clicked", async () => {
    const page = await open("raft.html");
    const story = page.getByRole("region", { name: "What happened" });
    expect(await story.innerText()).toContain(
      "a leader advances commitIndex only to an entry of its own term",
    );
    const link = story.getByRole("link").first();
    const [, step] = /step (\d+)/i.exec(await link.innerText())!;
    await link.click();
    expect(await stepOf(page)).toBe(Number(step));
    const [box, diagram] = [await story.boundingBox(), await page.locator(".diagram").boundingBox()];
    expect(box!.y + box!.height).toBeLessThanOrEqual(diagram!.y);
  });

  test("on a laptop, the nodes are side by side, ten steps fit, and the step that differs is named", async () => {
    const page = await open("raft.html");
    await page.setViewportSize({ width: 1366, height: 768 });
    const table = page.locator(".side-by-side");
    expect(await table.locator("thead th").allInnerTexts()).toEqual(
      expect.arrayContaining(["n1", "n2", "n3"]),
    );
    expect(await table.getByRole("rowheader", { name: "[0]" }).count()).toBe(1);
    const [box, rows] = [await table.boundingBox(), await page.locator(".diagram-scroll").boundingBox()];
    expect(box!.y + box!.height).toBeLessThanOrEqual(768);
    expect(rows!.height).toBeGreaterThanOrEqual(46 + 10 * 44);
    expect(await page.locator(".row.differs").innerText()).toContain("first difference");
  });

  test("a long trace shows its causes, counts the hidden steps, and shows them on request", async () => {
    const page = await open("caused.html");
    const count = async (): Promise<number> =>
      Number(await rowsOf(page).first().getAttribute("aria-setsize"));
    const shown = await count();
    expect(shown).toBeLessThan(30);
    await page.getByText(`${61 - shown} of 60 steps are hidden.`).waitFor();
    expect(await page.locator(".row.fault").count()).toBeGreaterThan(0);
    await page.getByRole("button", { name: "Show all steps" }).click();
    expect(await page.getByRole("checkbox", { name: "key steps" }).isChecked()).toBe(false);
    expect(await count()).toBe(61);
  });
});

describe("another run in the same page", { tags: "costly" }, () => {
  test("from a file that is chosen or dropped, and back", async () => {
    const page = await open("small.html");
    await page.setInputFiles("input[type=file]", join(directory, "raft.json"));
    await page.getByText("Showing the report from raft.json.").waitFor();
    expect(await page.getByRole("heading", { level: 1 }).innerText()).toContain("raft");
    expect(await announced(page)).toContain("Step 10 of 10");
    expect(await page.title()).toBe("raft: violated");
    await page.getByRole("button", { name: "Back to the original report" }).click();
    expect(await page.title()).not.toContain("raft");
    expect(await announced(page)).toContain("Step 40 of 40");
    await page.evaluate(`(() => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File(["no report"], "notes.txt"));
      document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, cancelable: true, dataTransfer }));
    })()`);
    await page.getByText("Cannot open notes.txt: the file is not valid JSON").waitFor();
    expect(await announced(page)).toContain("Step 40 of 40");
  });

  test("from a link that holds the trace", async () => {
    const page = await open("raft.html", "", { permissions: ["clipboard-read", "clipboard-write"] });
    await page.getByRole("button", { name: "Copy a link with the trace" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    const link = (await page.evaluate("navigator.clipboard.readText()")) as string;
    const other = await open("none.html", link.slice(link.indexOf("#")));
    expect(await other.locator(".title").innerText()).toBe(await page.locator(".title").innerText());
    const cut = await open("none.html", link.slice(link.indexOf("#"), -40));
    await cut.getByText("The trace in the link cannot be read").waitFor();
  });
});

describe("hiding", { tags: "costly" }, () => {
  test("all but the steps that the property depends on", async () => {
    const page = await open("small.html", "#v=1&s=20");
    await page.keyboard.press("r");
    expect(await rowsOf(page).count()).toBe(4);
    // The one that was selected is hidden; the one before it that is shown takes its place.
    expect(await stepOf(page)).toBe(17);
    await page.keyboard.press("j");
    expect(await stepOf(page)).toBe(34);
  });

  test("a node removes its lane, and can be undone", async () => {
    const page = await open("small.html");
    const lanes = async (): Promise<string[]> =>
      (await page.locator(".lane-head").allInnerTexts()).map((text) => text.split("\n")[0]!);
    const button = page.getByRole("button", { name: "n2", exact: true });
    await button.click();
    await page.getByRole("button", { name: "Hide n2" }).click();
    expect(await lanes()).toEqual(["n1", "n3", "network"]);
    expect(await button.getAttribute("aria-pressed")).toBe("false");
    await button.click();
    expect(await lanes()).toEqual(["n1", "n2", "n3", "network"]);
  });
});

describe("the page", { tags: "costly" }, () => {
  test("names the spec, the verdict and the command, and copies the command", async () => {
    const page = await open("raft.html", "", { permissions: ["clipboard-read", "clipboard-write"] });
    expect(await page.getByRole("heading", { level: 1 }).innerText()).toContain("raft");
    expect(await page.locator(".verdict").innerText()).toBe("violated");
    await page.getByRole("button", { name: "Copy the command" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    const copied = await page.evaluate("navigator.clipboard.readText()");
    expect(copied).toBe("npx dscheck specs/raft.ts --set bug=commit-old-term --one-model");
  });

  test("opens help by ? and closes it by Escape, with the focus where it was", async () => {
    const page = await open("small.html");
    await page.keyboard.press("?");
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
    await page.getByRole("dialog").waitFor({ state: "hidden" });
    await page.keyboard.press("k");
    await expect.poll(() => stepOf(page)).toBe(39);
  });

  test("follows the system's dark mode, unless the user chooses a theme", async () => {
    const page = await open("small.html", "", { colorScheme: "dark" });
    const ground = (): Promise<unknown> => page.evaluate("getComputedStyle(document.body).backgroundColor");
    expect(await ground()).toBe("rgb(20, 23, 28)");
    await page.keyboard.press("t");
    expect(await ground()).toBe("rgb(255, 255, 255)");
    await page.getByLabel("Colour theme").selectOption("dark");
    expect(await ground()).toBe("rgb(20, 23, 28)");
  });

  test("gives names of actions the room they need, beside the lanes or above them", async () => {
    const cut = (page: Page): Promise<number> =>
      page
        .locator(".row-head")
        .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length);
    expect(await cut(await open("five.html"))).toBe(0);
    expect(await cut(await open("long.html", "#v=1&s=1500"))).toBe(0);
    for (const width of [390, 700])
      expect(await cut(await open("five.html", "", { viewport: { width, height: 800 } }))).toBe(0);
  });

  test("does not scroll sideways in a narrow window", async () => {
    const page = await open("five.html", "", { viewport: { width: 380, height: 700 } });
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(380);
  });

  test("shows the verdict if there is no counterexample", async () => {
    const page = await open("none.html");
    expect(await page.locator(".title").innerText()).toContain("HOLDS");
    expect(await page.getByRole("listbox").count()).toBe(0);
  });

  test("draws every row when it is printed", async () => {
    const page = await open("small.html");
    const rows = rowsOf(page);
    expect(await rows.count()).toBeLessThan(41);
    await page.evaluate("dispatchEvent(new Event('beforeprint'))");
    await expect.poll(() => rows.count()).toBe(41);
    await page.evaluate("dispatchEvent(new Event('afterprint'))");
    await expect.poll(() => rows.count()).toBeLessThan(41);
  });
});

describe("accessibility", { tags: "costly" }, () => {
  interface Finding {
    readonly id: string;
    readonly nodes: readonly { readonly html: string; readonly failureSummary: string }[];
  }
  const problems = async (page: Page): Promise<string[]> => {
    await page.evaluate(AXE);
    const found = (await page.evaluate("axe.run().then(({ violations }) => violations)")) as Finding[];
    return found.flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.html}\n${node.failureSummary}`),
    );
  };

  for (const colorScheme of ["light", "dark"] as const)
    for (const [file, address] of [
      ["raft.html", "#v=1&s=10"],
      ["five.html", "#v=1&s=18"],
      ["caused.html", ""],
      ["none.html", ""],
      ["loop.html", ""],
    ] as const)
      test(`axe finds nothing in ${file}, ${colorScheme}`, async () => {
        expect(await problems(await open(file, address, { colorScheme }))).toEqual([]);
      });

  test("axe finds nothing in the help, or while steps are hidden and the state is searched", async () => {
    const page = await open("small.html", "#v=1&s=17");
    await page.keyboard.press("r");
    await page.keyboard.press("/");
    await page.keyboard.type("term");
    expect(await problems(page)).toEqual([]);
    await page.keyboard.press("Tab");
    await page.keyboard.press("?");
    await page.getByRole("dialog").waitFor();
    expect(await problems(page)).toEqual([]);
  });
});

describe("an infinite behaviour", { tags: "costly" }, () => {
  test("continues at the beginning of its loop, to which a line leads back", async () => {
    const page = await open("loop.html");
    expect(await announced(page)).toContain("Then back to the state after step 30.");
    expect(await page.getByText("repeats forever").isVisible()).toBe(true);
    const [line, target] = [page.locator(".ending-back .line-path"), page.locator("#step-31")];
    const [from, to] = [(await line.boundingBox())!, (await target.boundingBox())!];
    // The box has half of the line's width around it, too.
    expect(Math.abs(from.y - (to.y + to.height / 2))).toBeLessThan(5);
    await page.keyboard.press("ArrowDown");
    expect(await stepOf(page)).toBe(31);
    await page.keyboard.press("End");
    await page.getByRole("button", { name: "Next step" }).click();
    expect(await stepOf(page)).toBe(31);
  });

  test("ends at its last step if it stutters", async () => {
    const page = await open("stop.html");
    expect(await page.getByText("stutters forever").isVisible()).toBe(true);
    expect(await page.locator(".ending-back").count()).toBe(0);
    await page.keyboard.press("ArrowDown");
    expect(await stepOf(page)).toBe(40);
  });

  test("says why it is fair, with links to the steps", async () => {
    const page = await open("loop.html");
    const why = page.getByRole("region", { name: "Why this behaviour is fair" });
    await why.getByRole("link", { name: "step 30" }).click();
    expect(await stepOf(page)).toBe(30);
  });
});

describe("two thousand steps", { tags: "costly" }, () => {
  test("the page holds only the steps that are in sight", async () => {
    const page = await open("long.html", "#v=1&s=1000");
    expect(await stepOf(page)).toBe(1000);
    expect(await rowsOf(page).count()).toBeLessThan(60);
    expect(await page.locator(".line").count()).toBeLessThan(200);
    expect(await page.evaluate("document.querySelectorAll('*').length")).toBeLessThan(2500);
  });

  test("a held key goes through them one by one, and the page does not grow", async () => {
    const page = await open("long.html", FIRST);
    await page.evaluate(`(async () => {
      for (let n = 0; n < 200; n++) {
        dispatchEvent(new KeyboardEvent("keydown", { key: "j" }));
        await new Promise((drawn) => setTimeout(drawn, 0));
        document.body.offsetHeight;
      }
    })()`);
    expect(await stepOf(page)).toBe(200);
    expect(await page.evaluate("document.querySelectorAll('*').length")).toBeLessThan(2500);
  });
});

test("a violation of linearizability has a timeline of the operations, whose steps are links", {
  tags: "costly",
}, async () => {
  const page = await open("abd.html");
  const bars = page.locator(".timeline code");
  expect(await bars.allTextContents()).toEqual([
    "read returns v1",
    "write(v1) is still open",
    "read returns null, but only v1 is possible",
  ]);
  const [first, write, second] = await Promise.all(
    [0, 1, 2].map(async (at) => (await bars.nth(at).boundingBox())!),
  );
  expect(first.x + first.width).toBeLessThan(second.x);
  expect(write.x).toBeLessThan(first.x + first.width);
  await page.locator(".timeline").getByRole("link", { name: "7" }).click();
  await expect.poll(() => page.locator("#step-title").textContent()).toContain("Step 7");
  expect(await page.locator("#app").textContent()).not.toContain("candidates");
});

test("the steps of m.startAfter unfold, and the other steps keep their numbers and links", {
  tags: "costly",
}, async () => {
  const spec = join(directory, "given.ts");
  writeFileSync(
    spec,
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "given", model(m) {
  const x = m.cell("x", 0);
  m.action("Add", (s) => [1, 10].map((n) => s.set(x, s.get(x) + n)));
  m.startAfter(["Add", "Add"]);
  m.invariant("Small", (s) => s.get(x) < 30);
} });`,
  );
  dscheck([spec, "--report", `html=${join(directory, "given.html")}`]);
  const page = await open("given.html");
  const numbers = (of: Page): Promise<string[]> => of.locator(".row-number").allTextContents();
  await expect.poll(() => numbers(page)).toEqual(["0", "1"]);
  await page.getByRole("button", { name: "Show the given steps" }).click();
  await expect.poll(() => numbers(page)).toEqual(["-2", "-1", "0", "1"]);
  await expect.poll(() => page.url()).toContain("s=-2");
  const linked = await open("given.html", "#v=1&s=-1");
  expect(await linked.locator("#announcer").textContent()).toContain("Step -1 of 1: Add");
  // Of the outcomes of each given step, the page shows the one that leads to the counterexample.
  expect(await linked.locator("main").textContent()).toMatch(/0 ?(→|->) ?10/);
  await linked.getByRole("button", { name: "Hide the given steps" }).click();
  await expect.poll(() => numbers(linked)).toEqual(["0", "1"]);
});
