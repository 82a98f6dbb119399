/** Messages that their receiver ignores: they are in no state, nothing else changes, and the claim is checked. */
import { Record } from "immutable";
import { describe, expect, test } from "vitest";
import { STOP } from "../../../src/engine/stop.ts";
import { CONTROL, type SharedMemory } from "../../../src/engine/store/memory.ts";
import { PHASE } from "../../../src/search/phase.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { NetworkKind } from "../../../src/spec/networks.ts";
import type { State } from "../../../src/spec/state/state.ts";
import type { Cell, Network, PerNode } from "../../../src/spec/state/variables.ts";
import type { IdSet, ModelValue } from "../../../src/spec/values/ids.ts";
import { expectAgreement } from "../../support/agreement.ts";
import { explore, modelOf, reusedMemory } from "../../support/engine.ts";

type Node = ModelValue<"node">;
interface Offer {
  readonly type: "Offer";
  readonly from: Node;
  readonly to: Node;
  readonly round: number;
}
const Acceptor = Record({ round: 0, taken: 0 }, "Acceptor");

interface Variant {
  readonly kind?: NetworkKind;
  readonly ignore?: boolean;
  /** An acceptor may forget its round. */
  readonly forgets?: boolean;
  /** It counts offers of old rounds all the same. */
  readonly countsOld?: boolean;
}

/** Nodes offer rounds to each other; one that has taken a round ignores offers of it and of earlier ones. */
function offers({ kind = "bag", ignore = true, forgets = false, countsOld = false }: Variant): Model {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const acceptor = m.perNode("acceptor", nodes, Acceptor());
    const net = m.network<Offer>("net", nodes, { kind });
    const sends = m.budget("sends", 3);
    const forgotten = m.budget("forgotten", forgets ? 1 : 0);
    if (ignore) m.ignore(net, acceptor, (me, offer) => offer.round <= me.round);
    m.action("Offer", { from: nodes, to: nodes }, (s, { from, to }) => {
      if (from === to) return;
      const round = s.get(acceptor, from).round + 1;
      return s.spend(sends).send(net, { type: "Offer", from, to, round });
    });
    m.receive("Take", net, "Offer", (s, { to, round }) => {
      const me = s.get(acceptor, to);
      if (round <= me.round)
        return countsOld
          ? s.set(
              acceptor,
              to,
              me.update("taken", (n) => n + 1),
            )
          : s;
      return s.set(acceptor, to, me.merge({ round, taken: me.taken + 1 }));
    });
    if (forgets)
      m.action("Forget", { i: nodes }, (s, { i }) =>
        s.get(acceptor, i).round === 0 ? null : s.spend(forgotten).set(acceptor, i, Acceptor()),
      );
    m.final("end", () => true);
    m.invariant("Small", { i: nodes }, (s, { i }) => s.get(acceptor, i).round < 3);
    m.invariant("Once", { i: nodes }, (s, { i }) => s.get(acceptor, i).taken <= s.get(acceptor, i).round);
    m.reachable("Second", (s) => nodes.some((i) => s.get(acceptor, i).round === 2));
  });
}

describe.each(["bag", "set", "fifo", "fifo-no-repeat"] as const)("on a %s", (kind) => {
  test("the search, the stepper and brute force agree on the remaining states", () => {
    expectAgreement(offers({ kind }), 20_000);
  });

  test("verdict, trace lengths and reached goals are as with all messages kept, with fewer states", () => {
    const [without, all] = [offers({ kind }), offers({ kind, ignore: false })].map((model) =>
      explore(model, { keepGoing: true }),
    );
    const told = (found: typeof all): unknown =>
      found!.violations.map(({ property, trace }) => [property, trace.length]);
    expect(told(without)).toEqual(told(all));
    expect(without!.violations.map(({ property }) => property)).toEqual(["Small"]);
    expect(without!.reached).toEqual(all!.reached);
    expect(without!.distinct).toBeLessThan(all!.distinct);
  });
});

test("no state holds a message that its receiver ignores", () => {
  const { violations } = explore(
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const on = m.perNode("on", nodes, false);
      const net = m.network<{ readonly type: "Wake"; readonly to: Node }>("net", nodes, { kind: "bag" });
      const sends = m.budget("sends", 2);
      m.ignore(net, on, (isOn) => isOn);
      m.action("Send", { to: nodes }, (s, { to }) => s.spend(sends).send(net, { type: "Wake", to }));
      m.action("Switch", { i: nodes }, (s, { i }) => (s.get(on, i) ? null : s.set(on, i, true)));
      m.receive("Wake", net, "Wake", (s, { to }) => s.set(on, to, true));
      m.final("end", () => true);
      m.invariant("None", { i: nodes }, (s, { i }) => !s.get(on, i) || s.unignored(net, i).isEmpty());
    }),
  );
  expect(violations).toEqual([]);
});

describe("a claim that is not true fails the run", () => {
  test("when something makes the receiver answer again", () => {
    expect(() => explore(offers({ forgets: true }))).toThrow(
      /^m\.ignore\(net\) declares that the owner of acceptor\[n\d\] ignores the message \{.*\} forever, but the m\.ignore\(\) test is true when .*, and false after Forget changes that value/,
    );
  });

  test("when the value and the message meet only after a renaming", () => {
    // A state is stored with its nodes in an order that depends on what they are: another one for each of these terms.
    for (let later = 1; later <= 12; later++) {
      const model = modelOf((m) => {
        const nodes = m.scalarset("node", 2);
        const chosen = m.perNode("chosen", nodes, false);
        const term = m.perNode("term", nodes, 0);
        const served = m.perNode("served", nodes, 0);
        const net = m.network<{ readonly type: "Ask"; readonly to: Node }>("net", nodes, { kind: "set" });
        m.ignore(net, term, (mine) => mine > 0);
        m.action("Choose", { i: nodes }, (s, { i }) =>
          nodes.some((j) => s.get(chosen, j)) ? undefined : s.set(chosen, i, true),
        );
        m.action("Advance", { i: nodes }, (s, { i }) =>
          s.get(chosen, i) && s.get(term, i) === 0 ? s.set(term, i, later) : undefined,
        );
        m.action("Ask", { to: nodes }, (s, { to }) =>
          s.get(term, to) > 0 ? s.send(net, { type: "Ask", to }) : undefined,
        );
        m.receive("Serve", net, "Ask", (s, { to }) => s.set(served, to, 1));
      });
      expect([later, refusalOf(model)]).toEqual([
        later,
        expect.stringMatching(
          /^Serve changes the state when it receives the message\. This happens when term\[n\d\] is \d+/,
        ),
      ]);
    }
  });

  test("when a delivery does something", () => {
    expect(() => explore(offers({ countsOld: true }), { properties: [] })).toThrow(
      /forever, but Take changes the state when it receives the message\./,
    );
  });
});

/** What a search throws, without the claim and what to do about it. */
function refusalOf(model: Model): string {
  try {
    explore(model, { deadlock: false });
  } catch (error) {
    return / forever, but (.*)\. Write m\.ignore\(\w+\) without a test, .* Or change the m\.ignore/.exec(
      (error as Error).message,
    )![1]!;
  }
  return "";
}

interface Ask {
  readonly type: "Ask";
  readonly from: Node;
  readonly to: Node;
  readonly term: number;
}

interface Asked {
  readonly m: Model;
  readonly nodes: IdSet<Node>;
  readonly term: PerNode<Node, number>;
  readonly net: Network<Ask>;
}

/** Nodes are asked in term 0, and ignore that in term 1; `more` says what they do. */
function asks(more: (asked: Asked) => void, { kind = "bag", ignore = true }: Variant = {}): Model {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const term = m.perNode("term", nodes, 0);
    const net = m.network<Ask>("net", nodes, { kind });
    const sends = m.budget("asks", 1);
    if (ignore) m.ignore(net, term, (mine, ask) => ask.term < mine);
    m.action("Ask", { from: nodes, to: nodes }, (s, { from, to }) =>
      s.spend(sends).send(net, { type: "Ask", from, to, term: 0 }),
    );
    m.action("Advance", { i: nodes }, (s, { i }) => (s.get(term, i) === 0 ? s.set(term, i, 1) : undefined));
    more({ m, nodes, term, net });
  });
}

/** The first property to fail, with its steps. */
function violationOf(model: Model): unknown {
  const [first] = explore(model, { deadlock: false }).violations;
  return first === undefined ? null : [first.property, first.trace.length - 1];
}

test("a message is not ignored just because its receiver's value has the id of another value's projection", () => {
  type Message = { readonly type: "Ask" | "Ping"; readonly from: Node; readonly to: Node };
  const Server = Record({ mode: 0, done: false }, "Server");
  const model = (ticks: number, bad: number): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 1);
      const server = m.perNode("server", nodes, Server());
      const clock = m.cell("clock", 0);
      const net = m.network<Message>("net", nodes, { kind: "set" });
      // Of a Ping it looks at nothing of the receiver, which counts as all of it: from then on, all of it is in the key.
      m.ignore(net, server, (me, message) => message.type === "Ask" && me.done);
      m.action("Tick", (s) => (s.get(clock) < ticks ? s.set(clock, s.get(clock) + 1) : undefined));
      m.action("Ask", { to: nodes }, (s, { to }) => s.send(net, { type: "Ask", from: to, to }));
      m.receive("Answer", net, "Ask", (s, { to }) =>
        s.get(server, to).done ? s : s.update(server, to, (me) => me.set("done", true)),
      );
      m.action("Ping", { i: nodes }, (s, { i }) =>
        s.get(clock) === ticks
          ? s.set(clock, ticks + 1).send(net, { type: "Ping", from: i, to: i })
          : undefined,
      );
      m.receive("Pong", net, "Ping", (s) => s.set(clock, ticks + 2));
      m.action("Choose", { i: nodes, mode: [1, 2, 3, 4] }, (s, { i, mode }) =>
        s.get(clock) === ticks + 2 && s.get(server, i).mode === 0 && !s.get(server, i).done
          ? s.update(server, i, (me) => me.set("mode", mode))
          : undefined,
      );
      m.invariant("NobodyIsDoneThere", (s) =>
        nodes.every((i) => !s.get(server, i).done || s.get(server, i).mode !== bad),
      );
    });
  for (const ticks of [1, 2, 3, 4])
    for (const bad of [1, 2, 3, 4])
      expect([ticks, bad, violationOf(model(ticks, bad))]).toEqual([
        ticks,
        bad,
        ["NobodyIsDoneThere", ticks + 5],
      ]);
});

describe("a delivery that is not decided by the receiver's variable", () => {
  const relaxing = (more: (asked: Asked & { readonly strict: Cell<boolean> }) => void): Model =>
    asks((asked) => {
      const strict = asked.m.cell("strict", true);
      asked.m.action("Relax", (s) => (s.get(strict) ? s.set(strict, false) : undefined));
      more({ ...asked, strict });
    });

  test("is refused if another variable can make it do something", () => {
    const serving = relaxing(({ m, nodes, term, net, strict }) => {
      const served = m.perNode("served", nodes, 0);
      m.receive("Serve", net, "Ask", (s, ask) =>
        ask.term < s.get(term, ask.to) && !s.get(strict) ? s.update(served, ask.to, (n) => n + 1) : s,
      );
    });
    expect(refusalOf(serving)).toMatch(
      /^Serve changes the state when it receives the message\. This happens when term\[n1\] is 1 and strict is false/,
    );
  });

  test("is refused if it changes another variable that it does not look at", () => {
    const setting = relaxing(({ m, net, strict }) =>
      m.receive("Serve", net, "Ask", (s) => s.set(strict, true)),
    );
    expect(refusalOf(setting)).toMatch(
      /^Serve changes the state when it receives the message\. This happens when term\[n1\] is 1 and strict is false$/,
    );
  });

  test("is refused if it sends a message on the same link", () => {
    const answering = asks(({ m, net }) =>
      m.receive("Serve", net, "Ask", (s, ask) =>
        ask.from === ask.to ? s.send(net, { ...ask, term: 1 }) : s,
      ),
    );
    expect(refusalOf(answering)).toMatch(
      /^Serve changes net when it receives the message\. This happens when term\[n1\] is 1$/,
    );
  });

  test("is accepted if it does nothing whatever the other variable is", () => {
    const model = relaxing(({ m, term, net, strict }) =>
      m.receive("Serve", net, "Ask", (s, ask) =>
        !s.get(strict) || ask.term < s.get(term, ask.to) ? s : s.set(term, ask.to, 2),
      ),
    );
    expect(refusalOf(model)).toBe("");
  });

  const serving = ({ m, term, net }: Asked): void =>
    m.receive("Serve", net, "Ask", (s, ask) => (ask.term < s.get(term, ask.to) ? s : s.set(term, ask.to, 1)));

  test.each(["crash", "partition", "oneWayPartition", "disconnect"] as const)(
    "is accepted on a FIFO network where there may be a %s",
    (fault) => {
      const model = asks(
        (asked) => {
          asked.m.faults(asked.nodes, { [fault]: 1 });
          serving(asked);
        },
        { kind: "fifo" },
      );
      expect(refusalOf(model)).toBe("");
    },
  );

  test("is refused where its receiver may be down, and something else waits until it is gone", () => {
    const pinging = (more: boolean, crash: number): Model =>
      asks((asked) => {
        serving(asked);
        const { m, nodes, net } = asked;
        m.faults(nodes, { crash });
        const again = m.perNode("again", nodes, false);
        m.action("Again", { from: nodes, to: nodes }, (s, { from, to }) => {
          const sent = s.sendOnce(net, { type: "Ask", from, to, term: 0 });
          return more ? sent.set(again, from, true) : sent;
        });
      });
    expect(refusalOf(pinging(true, 0))).toBe("");
    expect(refusalOf(pinging(false, 1))).toBe("");
    expect(refusalOf(pinging(true, 1))).toMatch(
      /^no action consumes the message while the receiver is down or cut off by a partition, so sendOnce\(\) cannot send the same message again\./,
    );
  });
});

describe("a message that no action takes", () => {
  const refusing = ({ m, term, net }: Asked): void =>
    m.receive("Serve", net, "Ask", (s, ask) =>
      ask.term < s.get(term, ask.to) ? undefined : s.set(term, ask.to, 1),
    );

  test("cannot be ignored on a FIFO network, where it holds up the rest", () => {
    expect(refusalOf(asks(refusing, { kind: "fifo" }))).toMatch(
      /^no action consumes the message, so the message blocks the later messages on its FIFO link\./,
    );
  });

  test("cannot be ignored where it keeps sendOnce from sending it", () => {
    const repeating = asks((asked) => {
      refusing(asked);
      const { m, nodes, net } = asked;
      const again = m.cell("again", 0);
      m.action("Again", { from: nodes, to: nodes }, (s, { from, to }) =>
        s.get(again) < 2
          ? s.set(again, s.get(again) + 1).sendOnce(net, { type: "Ask", from, to, term: 0 })
          : undefined,
      );
    });
    expect(refusalOf(repeating)).toMatch(
      /^no action consumes the message, so sendOnce\(\) cannot send the same message again\./,
    );
  });

  test("cannot be ignored where an action waits until the network is empty", () => {
    const waiting = asks((asked) => {
      refusing(asked);
      const { m, nodes, net } = asked;
      const rests = m.cell("rests", false);
      m.action("Rest", (s) =>
        !s.get(rests) && nodes.every((i) => s.mailbox(net, i).isEmpty()) ? s.set(rests, true) : undefined,
      );
    });
    expect(refusalOf(waiting)).toMatch(
      /^no action consumes the message, and an action that reads the network may be waiting/,
    );
  });

  test("can be ignored on other networks", () => {
    expect(refusalOf(asks(refusing))).toBe("");
  });
});

describe("an action that looks into the network", () => {
  const dropping = ({ m, net }: Asked): void => m.receive("Drop", net, "Ask", (s) => s);

  /** A node gives the alarm for what it finds. */
  const alarmed = (finds: (s: State, i: Node, asked: Asked) => boolean, variant: Variant = {}): Model =>
    asks((asked) => {
      const { m, nodes } = asked;
      dropping(asked);
      const isAlarmed = m.perNode("alarmed", nodes, false);
      m.action("Look", { i: nodes }, (s, { i }) =>
        !s.get(isAlarmed, i) && finds(s, i, asked) ? s.set(isAlarmed, i, true) : undefined,
      );
      m.invariant("NoAlarm", { i: nodes }, (s, { i }) => !s.get(isAlarmed, i));
    }, variant);

  const isOld = (s: State, i: Node, { net, term }: Asked): boolean =>
    s.mailbox(net, i).some((_, ask) => ask.term < s.get(term, i));

  test("is refused if it does something with an ignored message", () => {
    expect(violationOf(alarmed(isOld, { ignore: false }))).toEqual(["NoAlarm", 3]);
    expect(refusalOf(alarmed(isOld))).toMatch(
      /^Look behaves differently when the message is in the network\. This happens when term\[n\d\] is 1$/,
    );
  });

  test("is refused if its result depends on the ignored messages", () => {
    const two = alarmed((s, i, { net }) => s.mailbox(net, i).size === 2);
    expect(refusalOf(two)).toMatch(
      /^Look may depend on the message, because the action inspects the network's contents, not only isEmpty\(\)/,
    );
  });

  test("is refused on a FIFO network, too", () => {
    const heads = alarmed(
      (s, i, { nodes, net, term }) =>
        nodes.some((j) => (s.channel(net, j, i).first()?.term ?? 9) < s.get(term, i)),
      { kind: "fifo" },
    );
    expect(refusalOf(heads)).toMatch(
      /^Look may depend on the message, because the action inspects the network's contents, not only isEmpty\(\)/,
    );
    expect(refusalOf(alarmed(isOld, { kind: "fifo" }))).toMatch(
      /^Look behaves differently when the message is in the network/,
    );
  });

  test("is refused if it takes an ignored message out and does something", () => {
    const taking = asks((asked) => {
      const { m, nodes, net } = asked;
      dropping(asked);
      const taken = m.cell("taken", false);
      m.action("Take", { from: nodes, to: nodes }, (s, { from, to }) =>
        s.discard(net, { type: "Ask", from, to, term: 0 }).set(taken, true),
      );
    });
    expect(refusalOf(taking)).toMatch(
      /^Take discards the message in a step that has other effects too\. This happens when/,
    );
  });

  test("is accepted if it waits until no message is in flight", () => {
    const quiet = (variant: Variant): Model =>
      asks((asked) => {
        const { m, nodes, net } = asked;
        dropping(asked);
        const rests = m.cell("rests", false);
        m.action("Rest", (s) =>
          !s.get(rests) && nodes.every((i) => s.mailbox(net, i).isEmpty()) ? s.set(rests, true) : undefined,
        );
      }, variant);
    for (const kind of ["bag", "set", "fifo"] as const) expect(refusalOf(quiet({ kind }))).toBe("");
  });

  test("is accepted if it finds only messages that are not ignored", () => {
    expect(refusalOf(alarmed((s, i, { net }) => s.mailbox(net, i).some((_, ask) => ask.term > 0)))).toBe("");
  });
});

describe("a step property that fails where nothing changes", () => {
  const growing = (options: { only: readonly string[] }, variant: Variant = {}): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const round = m.perNode("round", nodes, 0);
      const net = m.network<{ readonly type: "Offer"; readonly to: Node; readonly round: number }>(
        "net",
        nodes,
        { kind: "bag" },
      );
      const sends = m.budget("sends", 3);
      if (variant.ignore !== false) m.ignore(net, round, (mine, offer) => offer.round <= mine);
      m.action("Offer", { to: nodes }, (s, { to }) =>
        s.spend(sends).send(net, { type: "Offer", to, round: s.get(round, to) + 1 }),
      );
      m.receive("Take", net, "Offer", (s, offer) =>
        offer.round <= s.get(round, offer.to) ? s : s.set(round, offer.to, offer.round),
      );
      m.final("end", () => true);
      m.stepProperty(
        "Grows",
        (before, after) => nodes.some((i) => after.get(round, i) > before.get(round, i)),
        options,
      );
    });

  test("is violated by the delivery of an old message", () => {
    const { violations } = explore(growing({ only: ["Take"] }, { ignore: false }));
    expect(violations.map(({ property }) => property)).toEqual(["Grows"]);
  });

  test("switches m.ignore off, so that the violation is found", () => {
    const model = growing({ only: ["Take"] });
    expect(explore(model).violations.map(({ property }) => property)).toEqual(["Grows"]);
    expect(model.ignoreOff.map(({ network }) => network)).toEqual(["net"]);
  });

  test("leaves m.ignore on if it concerns other steps", () => {
    expect(explore(growing({ only: ["Offer"] })).violations.map(({ property }) => property)).toEqual([
      "Grows",
    ]);
  });
});

test("a limit also ends the audit of m.ignore, and then there is no verdict", () => {
  let memory: SharedMemory | null = null;
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 1);
    const term = m.perNode("term", nodes, 0);
    const net = m.network<Ask>("net", nodes, { kind: "bag" });
    m.ignore(net, term, (mine, ask) => {
      // As the thread does that watches the limits.
      if (memory!.control[CONTROL.phase] === PHASE.audit) memory!.control[CONTROL.interrupt] = STOP.seconds;
      return ask.term < mine;
    });
    m.action("Ask", { i: nodes }, (s, { i }) => {
      const next = s.get(term, i) + 1;
      return next > 40
        ? undefined
        : s.set(term, i, next).send(net, { type: "Ask", from: i, to: i, term: next });
    });
    m.receive("Hear", net, "Ask", (s) => s);
    m.invariant("Small", (s) => nodes.every((i) => s.get(term, i) <= 40));
  });
  memory = reusedMemory(model);
  const { stop, unshown, properties } = explore(model, { deadlock: false }, memory);
  expect({ stop, unshown }).toEqual({ stop: STOP.seconds, unshown: ["net"] });
  expect(properties.map(({ verdict }) => verdict)).toEqual(["undecided"]);
});

test("an unsupported m.ignore is refused at its declaration", () => {
  const declare = (kind: NetworkKind) => () => offers({ kind });
  expect(declare("sent-bag")).toThrow(
    "m.ignore(net) is not supported on a sent-bag network, which retains every message that was sent",
  );
  expect(declare("sent-set")).toThrow(
    "m.ignore(net) is not supported on a sent-set network, which retains every message that was sent",
  );
});

describe("a message of an initial state has one representative, though the audit sees it first", () => {
  const passing = (kind: NetworkKind, size: number, isLive = false): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const term = m.perNode("term", nodes, 0);
      const count = m.cell("count", 0);
      const net = m.network<{ type: "T"; from: Node; to: Node; term: number }>("net", nodes, { kind });
      const pass = (s: State, from: Node, to: Node) => s.send(net, { type: "T", from, to, term: 0 });
      m.ignore(net, term, (own, token) => token.term < own);
      m.initial((s, arrange) => {
        const [from, to] = arrange(nodes);
        return pass(s, from!, to!);
      });
      m.receive("Pass", net, "T", (s, { to }) =>
        nodes.others(to).map((next) => pass(s, to, next).update(count, (n) => (n + 1) % size)),
      );
      if (!isLive) return;
      m.fair("weak", "Pass");
      m.infinitelyOften("Gets", { i: nodes }, (s, { i }) => !s.mailbox(net, i).isEmpty());
    });

  // All links between different nodes are alike, so only the counter tells states apart.
  test.each(["bag", "set", "fifo"] as const)("on a %s", (kind) => {
    expect([1, 50].map((size) => explore(passing(kind, size), {}).distinct)).toEqual([1, 50]);
  });

  test("so liveness finds that two nodes can keep the token from the third", () => {
    expect(explore(passing("bag", 3, true), {}).violations).toHaveLength(1);
  });
});

test.each(["amnesia", "restart"] as const)(
  "unignored lacks ignored messages where %s keeps them",
  (fault) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const on = m.perNode("on", nodes, false, { persistent: true });
      const net = m.network<{ readonly type: "Wake"; readonly to: Node }>("net", nodes, { kind: "bag" });
      const sends = m.budget("sends", 2);
      m.ignore(net, on, (isOn) => isOn);
      m.action("Send", { to: nodes }, (s, { to }) => s.spend(sends).send(net, { type: "Wake", to }));
      m.receive("Wake", net, "Wake", (s, { to }) => s.set(on, to, true));
      m.final("end", () => true);
      m.invariant("None", { i: nodes }, (s, { i }) => !s.get(on, i) || s.unignored(net, i).isEmpty());
      m.invariant("Gone", { i: nodes }, (s, { i }) => !s.get(on, i) || s.mailbox(net, i).isEmpty());
      if (fault === "amnesia") m.faults(nodes, { amnesia: 1 });
      else m.addFaults("test", { restart: 1 });
    });
    expect(explore(model, { keepGoing: true }).violations.map(({ property }) => property)).toEqual(["Gone"]);
  },
);
