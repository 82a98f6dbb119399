// NoneAboveOne fails after 2 steps, but only while the clock is 0. Release c6424319 passed an object as `limit`.
import { defineSpec, type StateView } from "dscheck";

export default defineSpec({
  name: "optional-limit",
  model(m) {
    const term = m.cell<number>("term", 0);
    const time = m.cell<number>("time", 0);
    m.action("Next", (s) => s.update(term, (now) => (now + 1) % 4));
    m.action("Tick", (s) => s.get(time) < 300 && s.update(time, (now) => now + 1));
    const noneAbove = (s: StateView, limit?: number) => s.get(time) > 0 || !(s.get(term) > (limit ?? 1));
    m.invariant("NoneAboveOne", noneAbove);
  },
});
