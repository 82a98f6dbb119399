/** How the words of a checkpoint become bytes of a file. */
import { describe, expect, test } from "vitest";
import { piecesOf } from "../../../src/search/checkpoint/checkpoint-writer.ts";

describe("pieces of a checkpoint", () => {
  test("have all bytes of all regions, wherever the pieces end", () => {
    const all = Int32Array.from({ length: 40 }, (_, at) => at * 0x01030507);
    const regions = [all.subarray(0, 3), all.subarray(3, 3), all.subarray(3, 29), all.subarray(29)];
    for (const pieceBytes of [4, 12, 20, 64, 1000]) {
      const pieces = Array.from(piecesOf(regions, pieceBytes), (piece) => [...piece]);
      expect(pieces.flat()).toEqual([...new Uint8Array(all.buffer)]);
      expect(pieces.slice(0, -1).every(({ length }) => length === pieceBytes)).toBe(true);
    }
  });
});
