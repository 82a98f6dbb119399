/**
 * Every entry point that can make a model imports this module. Without it, `new Model()` and `new Engine()` throw.
 *
 * The table lists the patches of prototypes and globals in the order of installation. The order matters: a patch wraps
 * the earlier ones, and order-reads.ts wraps every method that a Set or Map has by then.
 *
 *   file                    patches                                             installed by
 *   updates.ts              `update` and `updateIn` of Map, List and Record     this module
 *   collections.ts          `<` on collections and records; look-ups by value   `beginSpecThread`
 *   spec-console.ts         `console`, printing of collections, `process.exit`  `beginSpecThread`
 *   environment-reads.ts    `process.env`, `structuredClone`                    a worker, before it loads the spec
 *   clocks.ts               clocks such as `Date`, `Math.random`, `crypto`      sanitizer/runtime/index.ts
 *   mistaken-keys.ts        look-ups in Map and List; `equals`                  sanitizer/runtime/index.ts
 *   record-fields.ts        `get`, `set` and `hasIn` of Record                  sanitizer/runtime/index.ts
 *   ../runtime/literals.ts  `equals`; look-ups in Map and List                  sanitizer/runtime/index.ts
 *   order-reads.ts          the methods of Set and Map; `toJS`, `flatten`       sanitizer/runtime/index.ts, or `new Model()`
 *   updates.ts              `set`, `add`, `delete`, `withMutations`             the first evaluation on copies
 *
 * The patches of `console` and `process.env`, and the last row, belong to one spec. The others stay in the thread.
 *
 * Outside this folder, real-code/conform/lift.ts wraps dscheck's own `State.within`. Three files add globals for the code that is
 * inserted into a spec: sanitizer/outer-changes.ts, sanitizer/lint/findings.ts and changes/mutate/search.ts.
 */
import { providePatches } from "../../spec/patch-hooks.ts";
import { watchOrderReads } from "./order-reads.ts";
import { watchDefaults, watchUpdates } from "./updates.ts";

watchDefaults();
providePatches({ watchOrderReads, watchUpdates });
