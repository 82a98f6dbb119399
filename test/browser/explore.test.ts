/** `dscheck explore` as somebody uses it: steps picked by key and mouse, back and forward, a violation, a link. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";
import type { Browser, Page } from "../tools/playwright.ts";
import { AXE } from "../tools/playwright.ts";
import { explore, type Running } from "../viewer/explore/running.ts";
import { launchBrowser } from "./chromium.ts";

const DIE_HARD = "specs/classic/die-hard.ts";

const scratch = new Scratch();
let browser: Browser;
let dieHard: Running;
const pages: Page[] = [];
let said: string[] = [];

beforeAll(async () => {
  browser = await launchBrowser();
  dieHard = await explore([DIE_HARD]);
});

/** An open page keeps asking its server, and complains on the console when the server has ended. */
const closePages = () => Promise.all(pages.splice(0).map((page) => page.context().close()));

afterEach(async () => {
  await closePages();
  expect(said.splice(0)).toEqual([]);
});

afterAll(async () => {
  await browser.close();
  await dieHard.end();
  scratch.remove();
});

/** Opens a page; what it says to the console fails the test. */
async function open(link: string): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 1300, height: 800 },
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const page = await context.newPage();
  pages.push(page);
  page.on("console", (message) => said.push(message.text()));
  page.on("pageerror", (error) => said.push(String(error)));
  await page.goto(link);
  await page.locator(".choice").first().waitFor();
  return page;
}

/** Waits until the path has so many steps and nothing is being asked. */
async function atStep(page: Page, step: number): Promise<void> {
  await page.locator(".count", { hasText: `step ${step} of ${step}` }).waitFor();
  await page.locator(".live[aria-busy=false]").waitFor();
}

async function pick(page: Page, step: number, action: string): Promise<void> {
  await page.locator(".choice", { hasText: action }).first().click();
  await atStep(page, step);
}

const stateText = (page: Page): Promise<string> => page.locator(".state").innerText();

/** The initial state has 14 steps, and every other state has one. */
const MANY_STEPS = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "many", model(m) {
  const x = m.cell("x", 0);
  for (let to = 1; to <= 14; to++) m.action("To" + to, (s) => (s.get(x) === 0 ? s.set(x, to) : undefined));
  m.action("Reset", (s) => (s.get(x) === 0 ? undefined : s.set(x, 0)));
} });`;

/** Two properties fail at step 2, and none at step 3. */
const TWO_FAILURES = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "two", model(m) {
  const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
  m.action("Add", (s) => s.set(x, (s.get(x) + 1) % 4).set(y, (s.get(y) + 1) % 4));
  m.invariant("XIsNotTwo", (s) => s.get(x) !== 2);
  m.invariant("YIsNotTwo", (s) => s.get(y) !== 2);
} });`;

const LOOP = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "loop", model(m) {
  const x = m.cell("x", 0);
  m.action("Flip", (s) => s.set(x, 1 - s.get(x)));
  m.fair("weak", "Flip");
  m.eventually("Ends", (s) => s.get(x) === 2);
} });`;

describe("picking steps", () => {
  test("number keys and the mouse take a step, and Backspace undoes it", async () => {
    const page = await open(dieHard.url);
    expect(await page.locator(".choice-action").allInnerTexts()).toEqual([
      "FillSmall",
      "FillBig",
      "EmptySmall",
      "EmptyBig",
      "SmallToBig",
      "BigToSmall",
    ]);
    await page.keyboard.press("2");
    await atStep(page, 1);
    await pick(page, 2, "BigToSmall");
    expect(await stateText(page)).toMatch(/big\s+5\s*→\s*2/);
    await page.keyboard.press("Backspace");
    await atStep(page, 1);
    expect(await page.locator(".choice", { hasText: "BigToSmall" }).innerText()).toContain("taken before");
  });

  test("the browser's back and forward buttons undo and redo steps", async () => {
    const page = await open(dieHard.url);
    await pick(page, 1, "FillBig");
    await pick(page, 2, "BigToSmall");
    await page.goBack();
    await atStep(page, 1);
    await page.goForward();
    await atStep(page, 2);
    expect(page.url()).toMatch(/#0\.1\.5-[0-9a-f]{8}$/);
  });

  test("keys that come faster than the server's answers all count, in their order", async () => {
    const page = await open(dieHard.url);
    const answering = Promise.withResolvers<void>();
    await page.route(/api\/state/, (route) => answering.promise.then(() => route.continue()));
    for (const key of ["1", "1", "Backspace", "2", "3", "4", "1"]) await page.keyboard.press(key);
    answering.resolve();
    await atStep(page, 5);
    expect(page.url()).toContain("#0.0.1.2.3.0-");
  });

  test("a double click takes one step", async () => {
    const page = await open(dieHard.url);
    const box = (await page.locator(".choice").first().boundingBox())!;
    await page.mouse.click(box.x + 20, box.y + 10);
    await atStep(page, 1);
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await page.locator(".live[aria-busy=false]").waitFor();
    expect(await page.locator(".count").innerText()).toBe("step 1 of 1");
  });

  test("there is no step back from the only initial state", async () => {
    const page = await open(dieHard.url);
    const back = page.getByRole("button", { name: "Back one step" });
    expect(await back.isDisabled()).toBe(true);
    await pick(page, 1, "FillBig");
    expect(await back.isDisabled()).toBe(false);
  });

  test("a filter applies to one state, and the number keys take only steps that are listed", async () => {
    const running = await explore([scratch.write("many.ts", MANY_STEPS)]);
    const page = await open(running.url);
    await page.getByRole("searchbox", { name: "Search the steps" }).fill("To14");
    await page.locator(".diagram-scroll").focus();
    await page.keyboard.press("2");
    await page.keyboard.press("1");
    await atStep(page, 1);
    expect(await page.locator("#step-title").innerText()).toContain("To14");
    expect(await page.locator(".choice-action").allInnerTexts()).toEqual(["Reset"]);
    await closePages();
    await running.end();
  });

  test("the path can continue from an earlier step", async () => {
    const page = await open(dieHard.url);
    await pick(page, 1, "FillBig");
    await pick(page, 2, "BigToSmall");
    await page.locator(".row").nth(1).click();
    await page.getByRole("button", { name: "Continue from step 1" }).click();
    await atStep(page, 1);
  });

  test.each([
    [1300, 700],
    [390, 844],
    // As a window of 1300 by 800 is with a zoom of 200 %.
    [650, 400],
  ])("the newest step can be seen whole, in a window of %i by %i", async (width, height) => {
    const page = await open(dieHard.url);
    await page.setViewportSize({ width, height });
    for (let step = 1; step <= 16; step++) {
      await pick(page, step, step % 2 === 0 ? "EmptyBig" : "FillBig");
      await expect
        .poll(() =>
          page.locator(".row.selected").evaluate((row) => {
            const [it, list] = [row, row.closest(".diagram-scroll")!].map((one) =>
              one.getBoundingClientRect(),
            );
            const top = Math.max(0, list!.top);
            const bottom = Math.min(row.ownerDocument.documentElement.clientHeight, list!.bottom);
            return it!.top >= top - 1 && it!.bottom <= bottom + 1;
          }),
        )
        .toBe(true);
    }
  });

  test("says beforehand which step leads to a violation", async () => {
    const page = await open(`${dieHard.url}#0.1.5.2.5.1`);
    await atStep(page, 5);
    expect(await page.locator(".choice", { hasText: "BigToSmall" }).innerText()).toContain(
      "violates BigIsNot4",
    );
    await pick(page, 6, "BigToSmall");
    await page.getByText("BigIsNot4 is violated here.").waitFor();
    await page.getByText("Invariant BigIsNot4 is violated after 6 steps").waitFor();
  });
});

describe("a violation", { tags: "costly" }, () => {
  test("is searched for, and jumped to", async () => {
    const page = await open(dieHard.url);
    await page.getByRole("button", { name: "Search for violations" }).click();
    await page.getByRole("button", { name: "BigIsNot4, 6 steps" }).click();
    await atStep(page, 6);
    await page.getByText("BigIsNot4 is violated here.").waitFor();
  });

  test("has its own headline and values, and belongs only to its step", async () => {
    const running = await explore([scratch.write("two.ts", TWO_FAILURES), "--workers", "1"]);
    const page = await open(running.url);
    await page.getByRole("button", { name: "Search for violations" }).click();
    await page.getByRole("button", { name: "YIsNotTwo, 2 steps" }).click();
    await page.getByText("Values that YIsNotTwo read").waitFor();
    expect(await page.locator(".details > .panel").first().innerText()).toContain("Values that");
    // A step that leads to a known state is deeper than the search, so a depth would contradict its length.
    expect(await page.locator("#explore-bar").innerText()).not.toContain("depth");
    await page.reload();
    await page.getByText("Invariant YIsNotTwo is violated after 2 steps").waitFor();
    await page.getByRole("button", { name: "Show XIsNotTwo" }).click();
    await page.getByText("Values that XIsNotTwo read").waitFor();

    await page.locator("#step-1").click();
    await page.getByText("You are viewing step 1").waitFor();
    expect(await page.locator(".violated").count()).toBe(0);
    await page.locator("#step-2").click();
    await pick(page, 3, "Add");
    expect(await page.locator(".title").innerText()).toContain("XIsNotTwo was violated at step 2");
    await page.locator("#step-2").click();
    await page.getByText("XIsNotTwo is violated here.").waitFor();
    await closePages();
    await running.end();
  });

  test("of a temporal property has its loop, also after a reload", async () => {
    const running = await explore([scratch.write("loop.ts", LOOP), "--workers", "1"]);
    const page = await open(running.url);
    await page.getByRole("button", { name: "Search for violations" }).click();
    await page.getByRole("button", { name: "Ends, 2 steps" }).click();
    await atStep(page, 2);
    await page.reload();
    await page.getByText("Why this behaviour is fair").waitFor();
    expect(await page.locator(".title").innerText()).toMatch(
      /Ends is violated: steps 1 and 2 can repeat forever \(.*loop\.ts:6\)/,
    );
    expect(await page.locator(".ending").innerText()).toContain("repeats forever");
    await closePages();
    await running.end();
  });

  test("is not searched for by an arrow key on the list of properties", async () => {
    const page = await open(dieHard.url);
    const list = page.getByRole("combobox", { name: "Property" });
    const searches: string[] = [];
    page.on("request", (request) => request.method() === "POST" && searches.push(request.url()));
    const first = await list.inputValue();
    await list.press("ArrowDown");
    expect(await list.inputValue()).not.toBe(first);
    await pick(page, 1, "FillBig");
    expect(searches).toEqual([]);
  });

  test("is jumped to by its name, which searches first", async () => {
    const running = await explore([
      "specs/raft.ts",
      "--set",
      "bug=vote-not-persisted",
      "--faults",
      "restart=1",
    ]);
    const page = await open(running.url);
    await page.getByRole("combobox", { name: "Property" }).selectOption("VotePersistence");
    await page.getByRole("button", { name: "Go to a violation of" }).click();
    // It need not wait for the whole search: what has been found by then is enough.
    await page.getByRole("button", { name: "Stop" }).waitFor();
    await page.getByText(/depth ([5-9]|\d\d)/).waitFor();
    await page.getByRole("button", { name: "Stop" }).click();
    await atStep(page, 2);
    await page.getByText("VotePersistence(n1) is violated here.").waitFor();
    expect(await page.locator(".row.fault").innerText()).toContain("Restart(n1)");
    // The stopped search has not decided the other properties, so the list keeps them.
    expect(await page.locator(".jump option").allInnerTexts()).toContain("LeaderAppendOnly");
    await closePages();
    expect(await running.end()).toBe(0);
  });
});

describe("sharing a path", { tags: "costly" }, () => {
  test("a copied link opens it in another browser, and in another server after --at", async () => {
    const page = await open(dieHard.url);
    await pick(page, 1, "FillSmall");
    await pick(page, 2, "SmallToBig");
    await page.getByRole("button", { name: "Copy link" }).click();
    const link = await page.evaluate<string>("navigator.clipboard.readText()");
    const other = await open(link);
    await atStep(other, 2);
    expect(await stateText(other)).toBe(await stateText(page));

    const running = await explore([DIE_HARD, "--at", link.split("#")[1]!]);
    await atStep(await open(running.link), 2);
    await closePages();
    await running.end();
  });

  test("the selected step stays after a reload, and the link of a step opens it in another tab", async () => {
    const page = await open(`${dieHard.url}#0.1.5.2.5.1.5`);
    await page.locator("#step-3").click();
    await page.waitForURL(/@3$/);
    await page.reload();
    await page.getByText("You are viewing step 3").waitFor();
    await page.locator(".why").getByRole("link", { name: "step 6" }).click();
    await atStep(page, 6);
    await page.locator("#step-5").click();
    const link = await page.locator(".why").getByRole("link").getAttribute("href");
    const other = await open(dieHard.url + link);
    await atStep(other, 6);
    await other.goto(`${dieHard.url}#0.1.5.2@1`);
    await other.locator(".count", { hasText: "step 1 of 3" }).waitFor();
    expect(await other.locator(".explore-line.warn, .live .message").count()).toBe(0);
  });

  test("a link that does not fit says so and goes as far as it can", async () => {
    const page = await open(`${dieHard.url}#0.1.77`);
    await atStep(page, 1);
    await page.getByText("the path selects successor 77 of the state after step 1").waitFor();
    const other = await open(`${dieHard.url}#0.1-00000000`);
    await other.getByText("This link was created with a different version of the spec").waitFor();
  });

  test("a downloaded scenario is replayed to the same end", async () => {
    const page = await open(`${dieHard.url}#0.1.5.2.5.1.5`);
    await atStep(page, 6);
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      page.getByRole("button", { name: "Download scenario" }).click(),
    ]);
    const file = join(scratch.directory, download.suggestedFilename());
    await download.saveAs(file);
    await page.getByText(/Move die-hard-6-steps.yaml to .*, because it has a relative path/).waitFor();
    scratch.write(DIE_HARD, readFileSync(join(ROOT, DIE_HARD)));
    const replayed = dscheck(["replay", file]);
    expect([replayed.code, replayed.stderr]).toEqual([0, ""]);
    expect(replayed.stdout).toContain("BigIsNot4");
  });
});

const counter = (limit: number): string => `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: {},
  model(m) {
    const value = m.cell("value", 0);
    m.action("Add", {}, (s) => (s.get(value) < ${limit} ? s.set(value, s.get(value) + 1) : undefined));
    m.action("Keep", {}, () => undefined);
  },
});
`;

describe("changes while the page is open", { tags: "costly" }, () => {
  test("the page offers to reload a saved spec, and keeps the valid part of the path", async () => {
    const file = scratch.write("counter.ts", counter(9));
    const running = await explore([file]);
    const page = await open(running.url);
    for (let step = 1; step <= 3; step++) await pick(page, step, "Add");
    scratch.write("counter.ts", counter(2));
    await page.getByRole("button", { name: "Reload the spec" }).click();
    await page.getByText("Add is no longer enabled after step 2").waitFor();
    await atStep(page, 2);
    await page.getByText("This is a deadlock.", { exact: true }).waitFor();
    expect(await page.getByRole("button", { name: "Reload the spec" }).count()).toBe(0);
    await closePages();
    await running.end();
  });

  test.each(["polls", "takes a step"])(
    "another tab keeps its steps if it first %s after a reload",
    async (does) => {
      const running = await explore([scratch.write("counter.ts", counter(9))]);
      const [page, other] = [await open(running.url), await open(`${running.url}#0.0.0`)];
      // A hidden tab does not poll.
      if (does !== "polls")
        await other.evaluate('Object.defineProperty(document, "visibilityState", { value: "hidden" })');
      const first = 'm.action("Jump", (s) => s.set(value, 7));';
      scratch.write("counter.ts", counter(9).replace('m.action("Add"', `${first} $&`));
      await page.getByRole("button", { name: "Reload the spec" }).click();
      await page.getByText("The spec was reloaded.").waitFor();
      if (does !== "polls") await other.keyboard.press("1");
      await other.getByText("The spec was reloaded in another tab.").waitFor();
      expect(await other.locator(".row-action").allTextContents()).toEqual(["initial state", "Add", "Add"]);
      await closePages();
      await running.end();
      // The browser itself says which requests were refused.
      said = said.filter((text) => !text.includes("status of 410"));
    },
  );

  test("a server that has ended is noticed, and a download says that it failed", async () => {
    const running = await explore([DIE_HARD]);
    const page = await open(running.url);
    await running.end();
    await page.getByText("dscheck explore is not responding").waitFor();
    await page.getByRole("button", { name: "Download scenario" }).click();
    await page.getByText("The scenario was not downloaded: dscheck explore is not responding.").waitFor();
    await closePages();
    // The browser itself says which requests failed.
    said = said.filter((text) => !text.includes("ERR_CONNECTION_REFUSED"));
  });
});

test.each(["light", "dark"] as const)(
  "the page is accessible without sight or a mouse, %s",
  { tags: "costly" },
  async (scheme) => {
    const page = await open(`${dieHard.url}#0.1.5.2.5.1.5`);
    await page.emulateMedia({ colorScheme: scheme });
    await page.evaluate(AXE);
    const found = await page.evaluate<{ violations: { id: string; nodes: { html: string }[] }[] }>(
      "axe.run()",
    );
    expect(found.violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  },
);
