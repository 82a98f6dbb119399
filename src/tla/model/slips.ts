/** Numbers the places in an action at which an evaluation can meet a likely mistake (see spec/slips.ts), and words the warnings. */
import type { Remark } from "../../spec/dialect.ts";
import { noteSlip, SLIP_BITS } from "../../spec/slips.ts";
import type { Place } from "../errors.ts";
import { isOperation, termsIn } from "../terms/term.ts";
import type { TlaAction } from "./tla-model.ts";

const EXCEPT = "an EXCEPT that names a field or key which does not exist, and so changes nothing";
const UNCHANGED = "an UNCHANGED of a variable that the same step changes, so that the step is impossible";

/** The places beyond this number share one bit. */
const LAST = SLIP_BITS - 1;

function sitesOf({ term }: TlaAction): [Place, string][] {
  const sites = new Map<Place, string>();
  for (const one of termsIn(term)) {
    if (one.kind === "except") sites.set(one.place, EXCEPT);
    if (isOperation(one, "UNCHANGED")) sites.set(one.args[0]!.place, UNCHANGED);
  }
  return [...sites];
}

/** Returns the function that notes a miss of an action. */
export function slipListener(action: TlaAction): (place: Place) => void {
  let bits: Map<Place, number> | undefined;
  return (place) => {
    bits ??= new Map(sitesOf(action).map(([site], at) => [site, Math.min(at, LAST)]));
    const bit = bits.get(place);
    if (bit !== undefined) noteSlip(bit);
  };
}

export function slipRemarks(action: TlaAction, bits: number): Remark[] {
  if (bits === 0) return [];
  const { name, place } = action;
  const sites: [Place, string][] = sitesOf(action).slice(0, LAST);
  sites.push([place, `${EXCEPT}; or ${UNCHANGED}`]);
  return sites
    .filter((_, at) => (bits & (1 << (at === sites.length - 1 ? LAST : at))) !== 0)
    .map(([location, what]) => ({ name, location, message: `Action ${name} evaluates ${what}` }));
}
