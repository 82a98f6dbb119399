/** A thread without the patches of sanitizer/patches must not check anything. */
import { expect, test, vi } from "vitest";

test("a model and an engine are refused until the patches are imported", async () => {
  vi.resetModules();
  const { Model } = await import("../../../src/spec/model/model.ts");
  const { Engine } = await import("../../../src/engine/engine.ts");
  expect(() => new Model()).toThrow("sanitizer/patches/index.ts");
  expect(() => Reflect.construct(Engine, [])).toThrow("sanitizer/patches/index.ts");
  await import("../../../src/sanitizer/patches/index.ts");
  expect(() => new Model()).not.toThrow();
});
