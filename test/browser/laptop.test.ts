/** The reports of real runs must show their main facts without scrolling, on a screen of 1366 by 768. */
// @module-tag costly
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import type { Browser, Locator, Page } from "../tools/playwright.ts";
import { launchBrowser } from "./chromium.ts";

const SCREEN = { width: 1366, height: 768 };
const COUNTERS = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "counters", model(m) {
  const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
  m.action("X", (s) => s.set(x, s.get(x) + 1));
  m.action("Y", (s) => s.set(y, s.get(y) + 1));
  m.invariant("NoY", (s) => s.get(y) === 0);
} });`;

const SIZED = `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "sized",
  parameters: { most: integer({ default: 1, max: 3, meaning: "the last value" }), least: integer({ default: 0, max: 0, meaning: "the first value" }) },
  checks: [{ parameters: { most: 3 } }],
  model(m, p) {
    const x = m.cell("x", p.least);
    m.action("Next", (s) => s.set(x, (s.get(x) + 1) % (p.most + 1)));
    m.invariant("Small", (s) => s.get(x) < 4);
  },
});`;

const scratch = new Scratch();
const pathOf = (name: string): string => join(scratch.directory, name);
const pages: Page[] = [];
/** The terminal's text of each run, by the name of its reports. */
const printed = new Map<string, string>();
let browser: Browser;

function run(name: string, words: readonly string[], kinds = ["html"]): void {
  const reports = kinds.flatMap((kind) => ["--report", `${kind}=${pathOf(`${name}.${kind}`)}`]);
  printed.set(name, dscheck([...words, ...reports]).stdout.replaceAll(/\s+/g, " "));
}

function replay(name: string, steps: readonly string[], claim: string): void {
  const text = JSON.stringify({ spec: "./counters.ts", steps, expect: claim });
  run(name, ["replay", scratch.write(`${name}.yaml`, text)]);
}

beforeAll(async () => {
  browser = await launchBrowser();
  const raft = ["specs/raft.ts", "--workers", "1"];
  run("pass", [...raft, "--nodes", "2"], ["html", "json"]);
  run("bug", [...raft, "--set", "bug=prev-not-checked"], ["html", "json"]);
  scratch.write("counters.ts", COUNTERS);
  run("sized", [scratch.write("sized.ts", SIZED), "--workers", "1"], ["html", "json"]);
  replay("met", Array(10).fill("X"), "holds");
  replay("unmet", ["X", "X"], "violated:NoY");
  replay("long", [...Array(26).fill("X"), "Y"], "violated:NoY");
});

afterEach(() => Promise.all(pages.splice(0).map((page) => page.context().close())));

afterAll(async () => {
  await browser.close();
  scratch.remove();
});

async function open(name: string, address = ""): Promise<Page> {
  const permissions = ["clipboard-read", "clipboard-write"];
  const page = await (await browser.newContext({ viewport: SCREEN, permissions })).newPage();
  pages.push(page);
  await page.goto(pathToFileURL(pathOf(`${name}.html`)).href + address);
  await page.locator(".title").waitFor();
  return page;
}

async function expectInView(locator: Locator): Promise<void> {
  const box = (await locator.boundingBox())!;
  expect(box.y + box.height).toBeLessThanOrEqual(SCREEN.height);
}

const atStep = (page: Page, step: number) => page.locator(".count", { hasText: `step ${step} of` }).waitFor();

/** Returns the paragraphs of the summary, after it has compared each with the terminal. */
async function summaryOf(page: Page, name: string): Promise<string> {
  const paragraphs = await page.locator(".summary dd:not(.sizes)").allInnerTexts();
  for (const text of paragraphs) expect(printed.get(name)).toContain(text);
  await expectInView(page.locator(".summary"));
  return paragraphs.join("\n");
}

describe("the result", () => {
  test.each(["its page", "its JSON report"])("a pass has the terminal's limits in %s", async (source) => {
    const page = await open(source === "its page" ? "pass" : "bug");
    if (source !== "its page") await page.setInputFiles("input[type=file]", pathOf("pass.json"));
    await page.locator(".verdict", { hasText: "holds within bounds" }).waitFor();
    expect(await summaryOf(page, "pass")).toMatch(
      /properties hold.*not checked.*TwoLeaders.*nodes=2.*shortcuts.*No faults were injected/s,
    );
  });

  test.each(["its page", "its JSON report"])("a pass has a table of its sizes in %s", async (source) => {
    const page = await open(source === "its page" ? "sized" : "met");
    if (source !== "its page") await page.setInputFiles("input[type=file]", pathOf("sized.json"));
    const table = page.getByRole("table", { name: "The sizes of the model" });
    await expectInView(table);
    expect(await table.getByRole("columnheader").allInnerTexts()).toEqual(["most", "states", "checked"]);
    const rows = await table.locator("tbody tr").allInnerTexts();
    const counts = Object.fromEntries(rows.map((row) => row.split("\t")));
    expect(counts).toMatchObject({ 1: "2", 3: "4" });
    await page.getByRole("button", { name: "Copy the command" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    expect(await page.evaluate("navigator.clipboard.readText()")).toMatch(/^npx dscheck \S*sized\.ts$/);
  });

  test("the skipped sizes of a pass unfold, with their reasons", async () => {
    const page = await open("pass");
    await page.getByText(/^\d+ skipped sizes$/).click();
    expect(await page.locator(".sizes details").innerText()).toMatch(/^nodes=5.*: .*nodes/m);
  });

  test("a replay that meets its claim says so, and names no violation", async () => {
    const page = await open("met");
    expect(await page.locator(".verdict.good").innerText()).toBe("claim met");
    expect(await summaryOf(page, "met")).toMatch(/^10 steps of .*\nholds: met$/);
    expect(await page.locator("#app").textContent()).not.toMatch(/violat|stopped|fail/i);
  });

  test("a replay that misses its claim says why", async () => {
    const page = await open("unmet");
    expect(await page.locator(".verdict.bad").innerText()).toBe("claim not met");
    expect(await summaryOf(page, "unmet")).toContain("NOT MET, because the expected failure does not occur");
  });

  test("a long replay opens with its key steps, and with its claim", async () => {
    const page = await open("long");
    await page.getByText("26 of 27 steps are hidden.").waitFor();
    expect(await summaryOf(page, "long")).toContain("violated:NoY: met");
  });
});

describe("the address", () => {
  test("a link with the trace selects its step in a tab that already shows the file", async () => {
    const page = await open("bug", "#v=1&s=7");
    await page.getByRole("button", { name: "Copy a link with the trace" }).click();
    await page.getByRole("button", { name: "Copied" }).waitFor();
    const link = await page.evaluate<string>("navigator.clipboard.readText()");
    await page.getByRole("button", { name: "First step" }).click();
    await page.goto(link);
    await page.getByText("Showing the report from the link.").waitFor();
    await atStep(page, 7);
    await page.getByRole("button", { name: "Next step" }).click();
    await page.waitForURL(link.replace("s=7", "s=8"));
  });

  test("a new address counts, even if the page overwrites it before the browser reports the change", async () => {
    const page = await open("bug", "#v=1&s=7");
    await atStep(page, 7);
    await page.evaluate('location.hash = "#v=1&s=3"; history.replaceState(null, "", "#v=1&s=7")');
    await atStep(page, 3);
    await page.waitForURL(/s=3$/);
  });

  test("a reload says that an opened report is gone, and does not select its step in another trace", async () => {
    const page = await open("met");
    await page.setInputFiles("input[type=file]", pathOf("bug.json"));
    await page.getByText("Showing the report from bug.json.").waitFor();
    await page.getByRole("slider").fill("4");
    await page.waitForURL(/s=4&f=bug\.json$/);
    await page.reload();
    await page.getByText("This is the page's own report, and not bug.json.").waitFor();
    await atStep(page, 10);
  });
});

test("a reload keeps the theme", async () => {
  const page = await open("pass");
  await page.getByLabel("Colour theme").selectOption("dark");
  await page.reload();
  expect(await page.getByLabel("Colour theme").inputValue()).toBe("dark");
  expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).toBe("rgb(20, 23, 28)");
});

describe("a counterexample", () => {
  test("has its size under the title", async () => {
    expect(await (await open("bug")).locator(".title + .size").innerText()).toMatch(
      /^With nodes=3, .*bug=prev-not-checked/,
    );
  });

  test("each earlier step has its changes in view, and not the values of the last state", async () => {
    const page = await open("bug");
    for (let step = 9; step >= 1; step--) {
      await page.keyboard.press("k");
      await atStep(page, step);
      await expectInView(page.locator(".changes"));
      await expectInView(page.locator("#state-title"));
      expect(await page.locator(".side-by-side").count()).toBe(0);
    }
    expect(await page.locator(".changes").innerText()).toMatch(/role\s→\scandidate/);
    await page.locator(".why").getByRole("link", { name: "step 10" }).click();
    await expectInView(page.locator(".side-by-side"));
  });

  test.each(["button", "heading", "lane"])("a click on a server's %s selects the server", async (what) => {
    const page = await open("bug", "#v=1&s=1");
    const [button, heading] = [
      page.getByRole("button", { name: "n3", exact: true }),
      page.locator(".lane-head", { hasText: "n3" }),
    ];
    const box = (await heading.boundingBox())!;
    if (what === "lane") await page.mouse.click(box.x + box.width / 2, box.y + 150);
    else await (what === "button" ? button : heading).click();
    await page.locator(".lane-head.selected", { hasText: "n3" }).waitFor();
    expect(await button.getAttribute("aria-pressed")).toBe("true");
    expect(await page.locator(".lane-head").count()).toBe(3);
    expect(await page.locator(".row.of-lane .row-number").allInnerTexts()).toEqual(["9"]);
    expect(await page.locator(".tree .of-lane").first().innerText()).toMatch(/^n3\s+currentTerm\s+0/);
  });

  test("the message of the faulty step has its whole label", async () => {
    const page = await open("bug", "#v=1&s=9");
    expect(await page.locator(".text.message.selected").allTextContents()).toEqual(["AppendEntries term 2"]);
  });

  test("the labels of the last row end above the legend, even in a lower window", async () => {
    const page = await open("bug");
    await page.setViewportSize({ width: SCREEN.width, height: 650 });
    const room = async (): Promise<number> => {
      const label = (await page.locator(".text.message.selected text").boundingBox())!;
      return (await page.locator(".legend").boundingBox())!.y - (label.y + label.height);
    };
    await expect.poll(room).toBeGreaterThan(4);
  });

  test("the table of nodes names the fields of an entry", async () => {
    const table = (await open("bug")).locator(".side-by-side");
    expect(await table.innerText()).toMatch(/\{request:\s1, term:\s1\}/);
    expect(await table.getByRole("rowheader").allInnerTexts()).toContain("log");
  });
});
