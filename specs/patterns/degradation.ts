/**
 * Graceful degradation. To answer a request, a shop calls several services in turn. Any of them may go down.
 *
 * Relied on: FailsOnlyIfItMust. A request fails only if an essential service is down. The goals at the end of
 *   the file list the requests that must still succeed while each service is down.
 * Broken by: an outage of the recommendations. The shop treats every error as fatal, so no customer can browse or buy.
 * Shortest trace: Begin, Outage, Call.
 * Repair: --set ignoreErrors=of-optional-services. The shop continues without recommendations and reviews.
 * A wrong repair: --set ignoreErrors=of-all-services. It also skips catalogue and payment (NothingEssentialSkipped).
 *
 * Left out: load, caches, and recovery. There is one request. A call to a service that is down fails at once.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget } from "dscheck";
import { Record, Set } from "immutable";

const SERVICES = ["recommendations", "reviews", "catalogue", "payments"] as const;
type Service = (typeof SERVICES)[number];

const KINDS = ["browse", "buy"] as const;
type Kind = (typeof KINDS)[number];

/** The services that each kind of request calls, in this order. */
const CALLS: { [kind in Kind]: Service[] } = {
  browse: ["recommendations", "catalogue", "reviews"],
  buy: ["catalogue", "recommendations", "payments"],
};

/** The services that a request can do without. All others are essential. */
const OPTIONAL = Set<Service>(["recommendations", "reviews"]);

const Request = Record(
  {
    status: "none" as "none" | "running" | "served" | "failed",
    kind: "browse" as Kind,
    callsMade: 0,
    errors: Set<Service>(), // services that did not answer
  },
  "Request",
);

export default defineSpec({
  name: "degradation",
  summary: "graceful degradation: which requests still succeed while a service is down",
  parameters: {
    ignoreErrors: choice(["never", "of-optional-services", "of-all-services"], {
      default: "never",
      meaning: "which services may fail without making the whole request fail",
    }),
    outage: faultBudget({ default: 2, meaning: "services that go down" }),
  },
  model(m, p) {
    const request = m.cell("request", Request());
    const down = m.cell("down", Set<Service>());
    // The services that were down when the request began. The goals use it to ignore outages that came later.
    const downAtBegin = m.cell("downAtBegin", Set<Service>());
    const outages = m.faultBudget("outage", p.outage);

    const isIgnored = (service: Service) =>
      p.ignoreErrors === "of-all-services" ||
      (p.ignoreErrors === "of-optional-services" && OPTIONAL.has(service));

    m.action("Begin", { kind: KINDS }, (s, { kind }) => {
      if (s.get(request).status !== "none") return;
      return s.set(request, Request({ status: "running", kind })).set(downAtBegin, s.get(down));
    });

    // The shop calls the next service. After the last one the request is served.
    m.action("Call", (s) => {
      const now = s.get(request);
      if (now.status !== "running") return;
      const service = CALLS[now.kind][now.callsMade]!;
      const hasFailed = s.get(down).has(service);
      const errors = hasFailed ? now.errors.add(service) : now.errors;
      if (hasFailed && !isIgnored(service)) return s.set(request, now.merge({ status: "failed", errors }));
      const callsMade = now.callsMade + 1;
      const status = callsMade === CALLS[now.kind].length ? "served" : "running";
      return s.set(request, now.merge({ status, callsMade, errors }));
    });

    // A service goes down, and stays down. `fault` marks this step in a trace.
    m.action(
      "Outage",
      { service: SERVICES },
      (s, { service }) => {
        if (s.get(down).has(service)) return;
        return s.spend(outages).update(down, (all) => all.add(service));
      },
      { fault: "crash" },
    );

    // These must be true in every state.
    m.invariant(
      "FailsOnlyIfItMust",
      (s) => s.get(request).status !== "failed" || !s.get(request).errors.isSubset(OPTIONAL),
      { meaning: "a request fails only if an essential service did not answer" },
    );
    m.invariant(
      "NothingEssentialSkipped",
      (s) => s.get(request).status !== "served" || s.get(request).errors.isSubset(OPTIONAL),
      { meaning: "a request is served only if all its essential services answered" },
    );

    // Declares a goal, which must be true in some state. The goal is skipped if it needs more outages than allowed.
    function stillWorks(name: string, kind: Kind, without: Service[]): void {
      m.reachable(
        name,
        (s) => {
          const now = s.get(request);
          return now.kind === kind && now.status === "served" && s.get(downAtBegin).isSuperset(without);
        },
        { expected: without.length <= p.outage },
      );
    }
    stillWorks("BrowseWithoutPayments", "browse", ["payments"]);
    stillWorks("BrowseWithoutExtras", "browse", ["recommendations", "reviews"]);
    stillWorks("BuyWithoutRecommendations", "buy", ["recommendations"]);

    // The system may stop in such a state. Stopping in any other state is reported as a deadlock.
    m.final("Answered", (s) => ["served", "failed"].includes(s.get(request).status));

    m.simplifies({
      "one request": "There is one request, without load or caches.",
      "no recovery": "A service that is down stays down, and a call to it fails at once.",
    });
  },
});
