/** A spec, and `.launch` files for it as the TLA+ Toolbox writes them. */
const { raw } = String;

export type Attributes = Readonly<Record<string, string | readonly string[]>>;

export const LAUNCHED = {
  "Tickets.tla": raw`---- MODULE Tickets ----
EXTENDS Naturals
CONSTANTS Client, Top, Cost(_)
VARIABLES next, last
INSTANCE Limit
L == INSTANCE Limit
Nobody == CHOOSE c : c \notin Client
Init == next = 0 /\ last = Nobody
Next == \E c \in Client : Fits(next) /\ L!Fits(next) /\ next' = Cost(next) /\ last' = c
Spec == Init /\ [][Next]_<<next, last>>
InRange == next <= Top
====`,
  "Limit.tla":
    "---- MODULE Limit ----\nEXTENDS Naturals\nCONSTANT Top\nSpare == 0\nFits(n) == n < Top + Spare\n====",
};

const USUAL: Attributes = {
  specName: "Tickets",
  modelBehaviorSpecType: "1",
  modelBehaviorSpec: "Spec",
  modelParameterConstants: ["Client;;{c1, c2};1;0", "Top;;2;0;0", "Cost;n:;n + 1;0;0"],
  modelParameterDefinitions: ["Nobody;;Nobody;1;0"],
};

export function launchOf(changed: Attributes): string {
  const escaped = (text: string): string =>
    text
      .replaceAll("&", "&amp;")
      .replaceAll("<", "&lt;")
      .replace(/["\r\n]/g, (one) => `&#${one.charCodeAt(0)};`);
  const lines = Object.entries({ ...USUAL, ...changed }).flatMap(([key, value]) =>
    typeof value === "string"
      ? `<stringAttribute key="${key}" value="${escaped(value)}"/>`
      : [
          `<listAttribute key="${key}">`,
          ...value.map((one) => `<listEntry value="${escaped(one)}"/>`),
          "</listAttribute>",
        ],
  );
  return `<?xml version="1.0" encoding="UTF-8" standalone="no"?>
<launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
${lines.join("\n")}
</launchConfiguration>
`;
}
