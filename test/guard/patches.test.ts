/** A thread without the patches of guard/patches must not check anything. */
import { expect, test, vi } from "vitest";

test("a model and an engine are refused until the patches are imported", async () => {
  vi.resetModules();
  const { Model } = await import("../../src/spec/model/model.ts");
  const { Engine } = await import("../../src/engine/engine.ts");
  expect(() => new Model()).toThrow("guard/patches/index.ts");
  expect(() => Reflect.construct(Engine, [])).toThrow("guard/patches/index.ts");
  await import("../../src/guard/patches/index.ts");
  expect(() => new Model()).not.toThrow();
});
