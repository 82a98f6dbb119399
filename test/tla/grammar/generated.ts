/** Random expressions, without parentheses to show their structure. Each is a block of lines, so that bullets stay aligned. */
import * as fc from "fast-check";

const { raw } = String;

type Block = readonly string[];

/** Each `?` stands for an expression. */
const FORMS =
  raw`? + ?; ? - ?; ? * ?; ? ^ ?; ? .. ?; ? = ?; ? < ?; ? \cup ?; ? @@ ?; ? :> ?; ? /\ ?; ? \/ ?; ? => ?; ? <=> ?; ~ ?; - ?; (?); (?)';
  ?[?]; (?).f; F(?, ?); I!F(?); {?, ?}; << ?, ? >>; [f |-> ?]; [f : ?]; [? -> ?]; [k \in ? |-> ?]; [x EXCEPT ![?].f = ?, !.g = ?];
  {k \in (?) : ?}; {(?) : k \in ?}; IF ? THEN ? ELSE ?; (CASE ? -> (?) [] ? -> (?) [] OTHER -> ?); LET d == ? IN ?; \E j, k \in ? : ?;
  \A k : ?; CHOOSE k \in ? : ?; [?]_x; << ? >>_x; WF_x(?); F(LAMBDA k : ?)`.split(/;\s+/);

function beside(left: Block, [first, ...others]: Block): Block {
  const end = left.at(-1)!;
  return [...left.slice(0, -1), end + first, ...others.map((line) => " ".repeat(end.length) + line)];
}

const { block } = fc.letrec<{ block: Block }>((tie) => {
  const form = fc.constantFrom(...FORMS).chain((text) => {
    const [opening, ...parts] = text.split("?");
    return fc
      .tuple(...parts.map(() => tie("block")))
      .map((blocks) => blocks.reduce((left, one, at) => beside(beside(left, one), [parts[at]!]), [opening!]));
  });
  const list = fc
    .tuple(
      fc.constantFrom("/\\ ", "\\/ ", "/\\   ", "∨ "),
      fc.array(tie("block"), { minLength: 1, maxLength: 3 }),
      // By its column, a further line goes on with the last item or ends the list.
      fc.constantFrom<Block>([], [], [], ["=> x"], [" => x"], [" /\\ x"], ["(* /\\ *) + 1"]),
    )
    .map(([bullet, items, below]) => [...items.flatMap((item) => beside([bullet], item)), ...below]);
  return {
    block: fc.oneof(
      { maxDepth: 3, depthSize: "max" },
      fc.constantFrom<Block>(["x"], ["1"], ['"s"']),
      { arbitrary: form, weight: 4 },
      { arbitrary: list, weight: 2 },
    ),
  };
});

export async function generated(count: number): Promise<string[]> {
  const blocks = await fc.sample(block, { seed: 28, numRuns: count });
  return blocks.map((one) => beside(["A == "], one).join("\n"));
}
