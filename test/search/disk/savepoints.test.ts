import { expect, test, vi } from "vitest";
import { Savepoint } from "../../../src/engine/store/savepoint.ts";
import { BreadthFirstPass } from "../../../src/search/bfs/breadth-first.ts";
import { DISK } from "../../../src/search/disk/control.ts";
import { explore, modelOf, reusedMemory } from "../../support/engine.ts";
import { keeping } from "../../support/resumption.ts";
import { MemoryStorage } from "../../support/storage.ts";

test("a savepoint that is being written when states first go to disk is given up, and later ones are not", () => {
  const model = modelOf((m) => {
    const cells = [m.cell("x", 0), m.cell("y", 0)];
    m.action("Up", { i: [0, 1] }, (s, { i }) => s.update(cells[i]!, (n) => (n + 1) % 20));
  });
  const memory = reusedMemory(model, 3, true);
  const savepoint = new Savepoint(memory);
  const read: Int32Array[] = [];
  const { refresh } = BreadthFirstPass.prototype;
  vi.spyOn(BreadthFirstPass.prototype, "refresh").mockImplementation(function (this: BreadthFirstPass) {
    refresh.call(this);
    const words = savepoint.read();
    if (words !== null) read.push(words);
  });
  expect(explore(model, { checkpoint: keeping(100) }, memory, new MemoryStorage()).distinct).toBe(400);
  const isOnDisk = read.map((words) => savepoint.of(words).control[DISK.onDisk] === 1);
  expect(new Set(isOnDisk).size).toBe(2);
  expect(read.map((words) => savepoint.isValid(words))).toEqual(isOnDisk);
});
