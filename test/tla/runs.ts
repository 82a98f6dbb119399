/** Small models whose formulas read or change the run. recorded/runs.json has TLC's exit code, counts and output for each. */
import type { TlaCase } from "./models.ts";

const { raw } = String;

/** Two counters modulo 3, with many ways to each state. */
export function ring(definitions: string, config = ""): TlaCase {
  const text = raw`, TLC, TLCExt
VARIABLES x, y
Init == x = 0 /\ y = 0
Right == x' = (x + 1) % 3 /\ y' = y
Down == y' = (y + 1) % 3 /\ x' = x
Out(e) == PrintT(<<"out", e>>)
${definitions}${/^Next ==/m.test(definitions) ? "" : "\nNext == Right \\/ Down"}`;
  return { text, config };
}

/** The engine completes the level of a violation, so counts are compared only where there is none. */
export function summaryOf(code: number, counts: string, lines: readonly string[]): string {
  const output = lines.flatMap((line) => /^<<"out", (.*)>>$/.exec(line)?.[1] ?? []);
  return [`exit ${code}`, ...(code <= 10 ? [counts] : []), ...output].join("; ");
}

const PEERS = raw`CONSTANT Peer
Alike == Permutations(Peer)
Start == x = {} /\ y = 0
Next == \E p \in Peer : x' = x \cup {p} /\ y' = y`;
const OF_PEERS = "CONSTANTS Peer = {a, b, c} Init <- Start SYMMETRY Alike";
const COUNTING = raw`ASSUME TLCSet(1, 0)
Count == TLCSet(1, TLCGet(1) + 1)
Total == Out(TLCGet(1))`;
export const QUEUED = raw`Followed == [](x < 4 => [](TLCGet("queue") > 0 \/ x >= 4))`;

const BREADTH_FIRST: Readonly<Record<string, TlaCase>> = {
  "a bound on the level": ring('Short == TLCGet("level") < 4', "CONSTRAINT Short"),
  "a bound on the level beyond the diameter": ring('Short == TLCGet("level") < 40', "CONSTRAINT Short"),
  "the level in an action constraint": ring(
    raw`Short == TLCGet("level") < 3 \/ x' = x`,
    "ACTION_CONSTRAINT Short",
  ),
  "the next level in an action constraint": ring(`Short == TLCGet("level")' < 4`, "ACTION_CONSTRAINT Short"),
  "the level in a guard and in ENABLED": ring(raw`Early == TLCGet("level") < 3 /\ Right
Next == Early \/ (~ENABLED Early /\ Down)`),
  "the level as a value": ring(
    raw`Next == x < 3 /\ x' = x + 1 /\ y' = TLCGet("level")' Same == y = x + 1 \/ x = 0`,
    "INVARIANT Same",
  ),
  "a VIEW with the level distinguishes equal states": ring(
    raw`Next == TLCGet("level") < 6 /\ Right Seen == <<x, y, TLCGet("level")>>`,
    "VIEW Seen",
  ),
  "a VIEW with the level and without a variable reaches a later violation": ring(
    raw`Next == TLCGet("level") < 6 /\ x' = <<1, 0, 1, 0, 2>>[TLCGet("level")] /\ y' = y
Seen == <<x, TLCGet("level")>> Low == x < 2`,
    "VIEW Seen INVARIANT Low",
  ),
  "a property that reads the queue counts states by their VIEW": ring(
    raw`Next == x < 3 /\ y < 9 /\ x' = x + 1 /\ y' \in {0, 1} Seen == <<x>> Alone == TLCGet("queue") <= 1 /\ TLCGet("distinct") <= x + 1`,
    "VIEW Seen INVARIANT Alone",
  ),
  "keywords as model values": ring(
    "CONSTANTS Phase, First Known == First \\in Phase",
    "CONSTANTS Phase = {INIT, VIEW} First = INIT INVARIANT Known",
  ),
  "a bound on the level under SYMMETRY": ring(
    `${PEERS} Short == TLCGet("level") < 4`,
    `${OF_PEERS} CONSTRAINT Short`,
  ),
  "a bound on the level under a VIEW": ring(
    'Seen == <<x>> Short == TLCGet("level") < 3',
    "VIEW Seen CONSTRAINT Short",
  ),
  "an invariant on the level is not checked in a known state": ring(
    'Low == TLCGet("level") <= 5',
    "INVARIANT Low",
  ),
  "an invariant on the level is violated": ring('Low == TLCGet("level") < 5', "INVARIANT Low"),
  "the level that each formula sees": ring(
    raw`At(e) == Out(<<e, TLCGet("level")>>)
ASSUME At("assumption")
Start == At("start") /\ x = 0 /\ y = 0
Next == At("action") /\ x' = 1 /\ y' = y
Inside == At("constraint") Allowed == At("step") Fine == At("invariant") Last == At("postcondition")`,
    "CONSTANT Init <- Start CONSTRAINT Inside ACTION_CONSTRAINT Allowed INVARIANT Fine POSTCONDITION Last",
  ),
  "the statistics that each formula sees": ring(
    raw`At(e) == Out(<<e, TLCGet("generated"), TLCGet("distinct"), TLCGet("queue"), TLCGet("diameter")>>)
Start == x \in {0, 1} /\ y = 0
Next == At("action") /\ x' \in {x, 2} /\ y' = y
Inside == At("constraint") Fine == At("invariant") Last == At(TLCGet("stats").initial)`,
    "CONSTANT Init <- Start CONSTRAINT Inside INVARIANT Fine POSTCONDITION Last",
  ),
  "the order of actions": ring(
    raw`To(a, b) == x + y = 0 /\ x' = a /\ y' = b
Next == \E a \in {1, 2} : To(a, 0) \/ \E b, c \in {1, 2} : To(a, 10 * b + c)
Fine == Out(<<x, y>>)`,
    "INVARIANT Fine",
  ),
  "Print in an action": ring(raw`Next == Right /\ Out("same") /\ Out(x)`),
  "Print before a violation": ring(raw`Low == x < 2 \/ ~Out(y)`, "INVARIANT Low"),
  "Print in a constant": ring(raw`Top == IF Out("once") THEN 2 ELSE 0 Low == x <= Top`, "INVARIANT Low"),
  "a register counts the evaluations of a constraint": ring(COUNTING, "CONSTRAINT Count POSTCONDITION Total"),
  "a register counts the evaluations of an invariant": ring(COUNTING, "INVARIANT Count POSTCONDITION Total"),
  "a register under SYMMETRY": ring(
    `${COUNTING}\n${PEERS}`,
    `${OF_PEERS} INVARIANT Count POSTCONDITION Total`,
  ),
  "a register that only an assumption writes": ring(
    "ASSUME TLCSet(7, 2) Low == x < TLCGet(7)",
    "CONSTRAINT Low",
  ),
  "a register that the initial predicate writes": ring(
    raw`Reset == TLCSet(1, 5)
Start == Reset /\ x = TLCGet(1) /\ y = 0
Now == TLCGet(1)
Next == x < 9 /\ Out(Now) /\ TLCSet(1, Now + 2) /\ x' = Now /\ y' = y`,
    "CONSTANT Init <- Start",
  ),
  "a register in a LET of an action": ring(raw`ASSUME TLCSet(1, 0)
Next == LET old == TLCGet(1) IN x < 3 /\ TLCSet(1, old + 1) /\ x' = x + 1 /\ y' = old /\ Out(y')`),
  "a register without a value": ring(raw`Next == Right /\ x < TLCGet(3)`),
  "named registers, defaults and all registers": ring(
    raw`Sum == TLCGetAndSet(2, +, x, 100) > 0 /\ TLCSet("s:last", y)
Last == Out(TLCGet("all")[2]) /\ Out(TLCGet("all:named")["s:last"]) /\ Out(TLCGetOrDefault(9, "none"))`,
    "INVARIANT Sum POSTCONDITION Last",
  ),
  "a postcondition on the counts": ring(
    raw`Whole == TLCGet("stats").diameter = 5 /\ TLCGet("distinct") = 9`,
    "POSTCONDITION Whole",
  ),
  "a false postcondition": ring('Whole == TLCGet("generated") = 18', "POSTCONDITION Whole"),
  "a postcondition without a value": ring("Whole == TLCGet(1)", "POSTCONDITION Whole"),
  "a postcondition after a violation": ring(
    raw`Low == x + y < 3 Last == Out(ToTrace(CounterExample)[4].x) /\ Out(Cardinality(CounterExample.action)) /\ FALSE`,
    "INVARIANT Low POSTCONDITION Last",
  ),
  "the trace to a state": ring(
    raw`Short == Len(Trace) < 4 /\ Trace[Len(Trace)].y = y /\ Trace[1].x = 0`,
    "CONSTRAINT Short",
  ),
  exit: ring(
    raw`Stop == TLCSet("exit", x = 2) Last == Out(TLCGet("queue"))`,
    "CONSTRAINT Stop POSTCONDITION Last",
  ),
  "states and steps that are possible": ring(
    raw`Far == x + y = 4 Wraps == x' < x Last == LET met == TLCGet("s:_possible") IN Out(<<met.Far, met.Wraps>>)`,
    "_POSSIBLE Far Wraps POSTCONDITION Last",
  ),
  "a state that is possible only outside the constraint": ring(
    "Far == x = 2 Low == x < 2",
    "CONSTRAINT Low _POSSIBLE Far",
  ),
  "a step that is not possible": ring("Jumps == x' = x + 2", "_POSSIBLE Jumps"),
  "a short search does not evaluate _PERIODIC": ring("Never == FALSE", "_PERIODIC Never"),
  "the queue shows that a log was followed to its end": ring(
    raw`${QUEUED}
Next == x < 4 /\ x' = x + 1 /\ y' \in {0, 1} /\ y = 0`,
    "PROPERTY Followed",
  ),
  "liveness with a bound on the level": ring(
    raw`Short == TLCGet("level") < 4 Back == []<>(x = 0)`,
    "CONSTRAINT Short PROPERTY Back",
  ),
  "a step property in the ordered search": ring(
    `${COUNTING} Grows == [][x' >= x]_x`,
    "CONSTRAINT Count PROPERTY Grows",
  ),
  "an assertion in the ordered search": ring(raw`${COUNTING}
Next == Count /\ Right /\ Assert(x < 2, "far")`),
};

const DEPTH_FIRST: Readonly<Record<string, TlaCase>> = {
  "the statistics of each new state": ring(
    raw`Start == x \in {0, 1} /\ y = 0
Fine == Out(<<x, y, TLCGet("queue"), TLCGet("diameter")>>)
Inside == Out(TLCGet("level")) Last == Out(TLCGet("stats").diameter)`,
    "CONSTANT Init <- Start INVARIANT Fine CONSTRAINT Inside POSTCONDITION Last",
  ),
  "the diameter shows how much of a log was matched": ring(
    raw`Next == x < 2 + 2 * y /\ x' = TLCGet("level") /\ y' \in IF x = 0 THEN {0, 1} ELSE {y}
Accepted == LET d == TLCGet("stats").diameter IN Out(d) /\ d = 6`,
    "POSTCONDITION Accepted",
  ),
  "the search exits at the first match of a log": ring(
    raw`Next == x < 25 /\ x' = x + 1 /\ \E bit \in {0, 1} : y' = 2 * y + bit
Stop == TLCSet("exit", x = 25) Accepted == Out(TLCGet("queue")) /\ TLCGet("stats").diameter = 26`,
    "CONSTRAINT Stop POSTCONDITION Accepted",
  ),
  "the queue shows that a log was not followed": ring(
    raw`${QUEUED}
Next == x < 3 /\ x' = x + 1 /\ y' \in {0, 1} /\ y = 0`,
    "PROPERTY Followed",
  ),
  ...Object.fromEntries(
    [
      "a VIEW with the level distinguishes equal states",
      "a register under SYMMETRY",
      "a postcondition after a violation",
      "the queue shows that a log was followed to its end",
    ].map((name) => [name, BREADTH_FIRST[name]]),
  ),
};

export const RUNS: Readonly<Record<string, TlaCase & { readonly isDepthFirst?: true }>> = {
  ...BREADTH_FIRST,
  ...Object.fromEntries(
    Object.entries(DEPTH_FIRST).map(([name, one]) => [`StateDeque: ${name}`, { ...one, isDepthFirst: true }]),
  ),
};
