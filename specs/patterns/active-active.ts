/**
 * Active-active replication. Two sites have a copy of one shopping cart. Each site accepts writes: it adds an item to
 * its copy, and sends the new version of the whole cart to the other site.
 *
 * Relied on: NoLostUpdate. Once all messages have arrived, both sites show every item that was added.
 * Broken by: a partition, during which both sites write. The later version wins, and lacks the item that the other site
 *   added. Even perfect clocks do not help. Slow replication loses an item too: --set lag=true --faults partition=0
 * Shortest trace: Add, Partition, Add, Heal, Replicate, Replicate.
 * Repair: --set merge=version-vectors. A version counts the writes of each site that it has seen. If neither of two
 *   versions has seen the other, the site keeps both, and the application joins them when it reads.
 * Another repair: --set merge=crdt. The cart is a set that only grows, and a merge is a union. The order of merges
 *   does not matter, which makes the cart a conflict-free replicated data type (CRDT).
 *
 * Left out: removing items (a union would bring them back: see the pattern gossip), and sending a lost message again.
 * Source: DeCandia et al., Dynamo: Amazon's highly available key-value store, SOSP 2007, section 4.4.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * `m.receive` is an action that takes one message out of the network.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget, flag, integer, type ModelValue, type StateView } from "dscheck";
import { Map, Record, Set } from "immutable";

type Site = ModelValue<"site">;

/** A version of the cart. The strategy last-write-wins reads `timestamp`, and version-vectors reads `vector`. */
const Version = Record({ items: Set<number>(), timestamp: 0, vector: Map<Site, number>() }, "Version");
type Version = ReturnType<typeof Version>;
type Update = { type: "Update"; from: Site; to: Site; version: Version };

/** Returns the cart that the application reads: the items of all versions that a site keeps. */
const itemsOf = (versions: Set<Version>) => versions.flatMap(({ items }) => items);

const hasSeen = (a: Version, b: Version) => b.vector.every((writes, site) => a.vector.get(site, 0) >= writes);

/** Each strategy takes a site's versions plus the arriving version, and returns the versions to keep. */
const MERGE = {
  "last-write-wins": (all: Set<Version>) => all.filter((a) => all.every((b) => b.timestamp <= a.timestamp)),
  "version-vectors": (all: Set<Version>) => all.filter((a) => !all.delete(a).some((b) => hasSeen(b, a))),
  crdt: (all: Set<Version>) => Set([Version({ items: itemsOf(all) })]),
};

export default defineSpec({
  name: "active-active",
  summary: "active-active replication: lost updates, version vectors, and a CRDT",
  source: "DeCandia et al.: Dynamo: Amazon's highly available key-value store, SOSP 2007",
  parameters: {
    merge: choice(["last-write-wins", "version-vectors", "crdt"], {
      default: "last-write-wins",
      meaning: "how a site merges its own version of the shopping cart with a version from the other site",
    }),
    writes: integer({ default: 3, min: 2, max: 9, meaning: "number of items that are added to the cart" }),
    lag: flag({ default: false, meaning: "replication may lag behind writes even without a partition" }),
    partition: faultBudget({ default: 1, meaning: "partitions between the sites" }),
  },
  model(m, p) {
    const sites = m.scalarset("site", 2); // two interchangeable ids: s1, s2
    const cart = m.perNode("cart", sites, Set<Version>(), { persistent: true });
    const net = m.network<Update>("net", sites, { kind: "bag" }); // delivers late, and in any order
    const added = m.cell("added", 0); // the n-th write adds item n, at time n
    const writes = m.budget("writes", p.writes);

    // This adds the actions Partition and Heal. Messages wait until the partition heals.
    const faults = m.faults(sites, { partition: p.partition });

    // Site i reads its versions of the cart, adds an item, and writes one new version that replaces them all.
    m.action("Add", { i: sites }, (s, { i }) => {
      // Without lag, every message that can arrive does so before the next write.
      const isBehind = sites.some((j) => !faults.isCut(s, j, i) && !s.mailbox(net, i, j).isEmpty());
      if (isBehind && !p.lag) return;

      const read = s.get(cart, i);
      const n = s.get(added) + 1;
      const seen = sites.toMap((j) => read.map(({ vector }) => vector.get(j, 0)).max() ?? 0);
      const vector = seen.set(i, seen.get(i, 0) + 1);
      const version = Version({ items: itemsOf(read).add(n), timestamp: n, vector });
      const updates = sites.others(i).map((to): Update => ({ type: "Update", from: i, to, version }));
      return s
        .spend(writes)
        .set(added, n)
        .set(cart, i, Set([version]))
        .send(net, updates);
    });

    m.receive("Replicate", net, "Update", (s, { to, version }) =>
      s.update(cart, to, (mine) => MERGE[p.merge](mine.add(version))),
    );

    const isQuiet = (s: StateView) => sites.every((i) => s.mailbox(net, i).isEmpty());
    // This must be true in every state.
    m.invariant(
      "NoLostUpdate",
      { i: sites },
      (s, { i }) => !isQuiet(s) || itemsOf(s.get(cart, i)).size === s.get(added),
      { meaning: "once all messages have arrived, every site shows every item that was added" },
    );
    // This must be true in some state.
    m.reachable("AllReplicated", (s) => isQuiet(s) && s.get(added) === p.writes);

    m.simplifies({
      "no removals": "No item is removed.",
      "no resends": "A lost message is not sent again.",
    });
  },
});
