/** Reads the claim of a theorem, and skips its proof. */
import type { TokenCursor } from "./cursor.ts";
import { type ExpressionReader, isOperator } from "./expressions.ts";
import type { Expression } from "./tree.ts";

export function claim(cursor: TokenCursor, read: ExpressionReader): Expression {
  const opening = cursor.peek();
  if (!cursor.take("ASSUME")) return read.expression();
  for (let depth = 1; depth > 0;) depth += skipTo(cursor, "PROVE", "ASSUME") === "ASSUME" ? 1 : -1;
  read.expression();
  const remedy = "write it with \\A and =>";
  return { kind: "unsupported", construct: "ASSUME ... PROVE as a formula", remedy, place: opening.place };
}

/** Skips a proof. A list of steps always ends with QED, so skip to each QED until no further step follows. */
export function skipProof(cursor: TokenCursor, read: ExpressionReader): void {
  for (;;) {
    if (cursor.peek().kind === "step") skipTo(cursor, "QED");
    else if (cursor.take("BY")) skipFacts(cursor, read);
    else if (!cursor.take("PROOF", "OBVIOUS", "OMITTED")) return;
  }
}

export function skipFacts(cursor: TokenCursor, read: ExpressionReader): void {
  const fact = (): unknown => (cursor.take("MODULE") ? cursor.name() : read.argument());
  cursor.take("ONLY");
  if (!["DEF", "DEFS"].includes(cursor.symbol())) cursor.list(fact);
  if (cursor.take("DEF", "DEFS")) cursor.list(() => (isOperator(cursor.symbol()) ? cursor.next() : fact()));
}

function skipTo(cursor: TokenCursor, ...symbols: readonly string[]): string {
  while (!symbols.includes(cursor.symbol())) {
    if (cursor.peek().kind === "end") throw cursor.unexpected(symbols[0]);
    cursor.next();
  }
  return cursor.next().text;
}
