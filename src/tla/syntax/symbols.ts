/** The operator symbols of TLA+: their spellings, and their precedence in SANY. */

export interface Precedence {
  /** Operators with overlapping precedence ranges need parentheses, except for a repeated associative operator. */
  readonly low: number;
  readonly high: number;
  readonly isAssociative: boolean;
}

type Row = readonly [low: number, high: number, associative: string, others: string];

function table(rows: readonly Row[]): ReadonlyMap<string, Precedence> {
  const all = new Map<string, Precedence>();
  for (const [low, high, ...lists] of rows)
    for (const [at, list] of lists.entries())
      for (const symbol of list.match(/\S+/g) ?? []) all.set(symbol, { low, high, isAssociative: at === 0 });
  return all;
}

const RELATIONS = String.raw`= # < > <= >= \in \notin \subseteq \subset \supseteq \supset |- |= -| =| := ::= \prec \succ
  \preceq \succeq \sim \simeq \ll \gg \asymp \approx \cong \sqsubset \sqsubseteq \sqsupset \sqsupseteq \doteq \propto`;

export const INFIX = table([
  [1, 1, "", "=>"],
  [2, 2, "", "<=> ~> -+->"],
  [3, 3, "/\\ \\/", ""],
  [5, 5, "", RELATIONS],
  [5, 14, "\\cdot", ""],
  [6, 6, "@@", ""],
  [7, 7, "", ":> <:"],
  [8, 8, "\\cup \\cap", "\\"],
  [9, 9, "", ".. ..."],
  [9, 13, "$ $$ ?? ## \\uplus \\sqcap \\sqcup", "!!"],
  [9, 14, "", "\\wr"],
  [10, 10, "+ ++ (+)", ""],
  [10, 11, "| || %%", "%"],
  [10, 13, "\\X", ""],
  [11, 11, "- -- (-)", ""],
  [13, 13, "* ** & && (.) (\\X) \\star \\o \\bigcirc \\bullet", "/ // (/) \\div"],
  [14, 14, "", "^ ^^"],
]);

export const PREFIX = table([
  [4, 4, "", "~"],
  [4, 15, "", "[] <> ENABLED UNCHANGED"],
  [10, 13, "", "SUBSET UNION DOMAIN"],
  [12, 12, "", "- -."],
]);

export const POSTFIX: ReadonlySet<string> = new Set(["'", "^+", "^*", "^#"]);

const PUNCTUATION = String.raw`( ) [ ] ]_ { } << >> >>_ , : :: . ! @ == <- -> |-> \A \E \AA \EE`;

/** Each entry lists the canonical spelling of a symbol, then its synonyms. */
const SYNONYMS = String.raw`~ \lnot \neg ¬; [] □; <> ◇; /\ \land ∧; \/ \lor ∨; <=> \equiv ≡ ⇔ ⟺; => ⇒ ⟹; # /= ≠;
  <= =< \leq ≤; >= \geq ≥; \X \times ×; \cap \intersect ∩; \cup ${"\\union"} ∪; \o \circ ∘; (+) \oplus ⊕; (-) \ominus ⊖;
  (.) \odot ⊙; (/) \oslash ⊘; (\X) \otimes ⊗; \approx ≈; := ≔; \asymp ≍; \bigcirc ◯; ::= ⩴; \bullet ●; \cdot ⋅; \cong ≅;
  \div ÷; \doteq ≐; .. ‥; ... …; !! ‼; \gg ≫; \ll ≪; \in ∈; \notin ∉; =| ⫤; -| ⊣; |= ⊨; |- ⊢; ~> ↝ ⇝; -+-> ⇸ ⥅; \prec ≺;
  \preceq ⪯; \succ ≻; \succeq ⪰; \propto ∝; ?? ⁇; \sim ∼; \simeq ≃; \sqcap ⊓; \sqcup ⊔; \sqsubset ⊏; \sqsubseteq ⊑;
  \sqsupset ⊐; \sqsupseteq ⊒; \star ⋆; \subset ⊂; \subseteq ⊆; \supset ⊃; \supseteq ⊇; ${"\\uplus"} ⊎; || ‖; \wr ≀; ^+ ⁺;
  == ≜; <- ← ⟵; -> → ⟶; |-> ↦ ⟼; << ⟨; >> ⟩; >>_ ⟩_; :: ∷; \A \forall ∀; \E \exists ∃; \AA ∀∀; \EE ∃∃`;

export const SPELLINGS: ReadonlyMap<string, string> = new Map(
  [...INFIX.keys(), ...PREFIX.keys(), ...POSTFIX, ...PUNCTUATION.split(" "), ...SYNONYMS.split(";")].flatMap(
    (entry) => {
      const all = entry.trim().split(" ");
      return all.map((spelling) => [spelling, all[0]] as const);
    },
  ),
);

export const KEYWORDS: ReadonlySet<string> = new Set(
  `ASSUME ASSUMPTION AXIOM CASE CHOOSE CONSTANT CONSTANTS DOMAIN ELSE ENABLED EXCEPT EXTENDS IF IN INSTANCE LET LOCAL
  MODULE OTHER SUBSET THEN THEOREM UNCHANGED UNION VARIABLE VARIABLES WITH LAMBDA RECURSIVE ACTION BY COROLLARY DEF DEFINE
  DEFS HAVE HIDE LEMMA NEW OBVIOUS OMITTED ONLY PICK PROOF PROPOSITION PROVE QED STATE SUFFICES TAKE TEMPORAL USE WITNESS
  _`.split(/\s+/),
);
