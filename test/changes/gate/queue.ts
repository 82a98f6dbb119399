/** A repository with a small queue, whose spec and checks a test edits after the first commit. */
import { onTestFinished } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { Repository } from "./repository.ts";

export const QUEUE = `import { defineSpec, integer } from "dscheck";
const fits = (size: number) => size <= 2;
export default defineSpec({
  name: "queue",
  parameters: { requests: integer({ default: 3, min: 1, max: 9, meaning: "items that arrive" }) },
  model(m, p) {
    const size = m.cell("size", 0);
    const arrivals = m.budget("arrivals", p.requests);
    m.action("Put", (s) => {
      if (s.get(size) >= 2) return;
      return s.set(size, s.get(size) + 1).spend(arrivals);
    });
    m.action("TakeTwo", (s) => s.get(size) === 2 && s.set(size, 0));
    m.invariant("Fits", (s) => fits(s.get(size)));
    m.invariant("FullIsEven", (s) => s.get(size) !== 2 || s.get(size) % 2 === 0, { premise: (s) => s.get(size) === 2 });
  },
});
`;

export const OVERFLOWING = QUEUE.replace(">= 2", ">= 3");
export const SMALL = { name: "small", parameters: { requests: 1 } };
export const LARGE = { name: "large" };

export function configOf(checks: readonly object[], others: object = {}): string {
  const definition = { checks: checks.map((check) => ({ spec: "queue.ts", ...check })), ...others };
  return `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify(definition)});\n`;
}

export function queueRepository(checks: readonly object[]): Repository {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const repository = new Repository(scratch, "queue");
  repository.write("queue.ts", QUEUE);
  repository.write("dscheck.config.ts", configOf(checks));
  repository.commit("queue");
  return repository;
}

export function unwrapped(text: string): string {
  return text.replaceAll(/\s+/g, " ");
}
