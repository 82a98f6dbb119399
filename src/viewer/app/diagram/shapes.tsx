/** The shapes of the diagram: marks on lanes, ends of lines, and small icons. */
import type { ComponentChildren } from "preact";
import type { StepMarkKind } from "./diagram.ts";
import type { Fate } from "./lines.ts";

interface FateStyle {
  /** The text in the legend. */
  readonly meaning: string;
  readonly dash?: string;
  readonly double?: boolean;
  /** The shape at the end of the line, drawn for a line that comes from the left. */
  readonly end: ComponentChildren;
}

const HEAD = <path class="line-head" d="M6 0L-5 -5L-3 0L-5 5Z" />;
const OPEN_HEAD = <path class="line-open" d="M-4 -5L5 0L-4 5" />;
const CROSS = <path class="line-open" d="M-6 -6L6 6M-6 6L6 -6" />;
const BAR = <path class="line-open" d="M0 -4V4" />;

export const FATE_STYLES: Readonly<Record<Fate, FateStyle>> = {
  received: { meaning: "received", end: HEAD },
  overtaken: { meaning: "late: overtaken by a later message", dash: "12 4 3 4", end: OPEN_HEAD },
  again: { meaning: "received again", end: OPEN_HEAD },
  copy: { meaning: "duplicated by the network", double: true, end: HEAD },
  lost: { meaning: "lost", dash: "6 4", end: CROSS },
  discarded: { meaning: "discarded by its receiver, unread", end: CROSS },
  ignored: { meaning: "dropped as obsolete; select the step to read it", dash: "2 3", end: BAR },
};

interface LaneMarkProps {
  readonly look: StepMarkKind;
  readonly x: number;
  readonly y: number;
  readonly selected: boolean;
  readonly relevant: boolean;
}

/** Draws the mark of a step. Faults have their own shapes, so that they can be recognized without colour. */
export function LaneMark({ look, x, y, selected, relevant }: LaneMarkProps) {
  const isFault = look !== "local" && look !== "delivery";
  return (
    <g transform={`translate(${x} ${y})`} class={`mark ${look}${isFault ? " is-fault" : ""}`}>
      {selected && <circle class="mark-selected" r="13" />}
      {relevant && <circle class="mark-relevant" r="10" />}
      {look === "local" && <rect class="mark-body" x="-5.5" y="-5.5" width="11" height="11" rx="2" />}
      {look === "delivery" && <circle class="mark-body" r="6" />}
      {(look === "restart" || look === "crash") && <circle class="mark-ground" r="10" />}
      {look === "restart" && <path class="mark-stroke" d="M6.2 -3.2A7 7 0 1 0 7 1.5M7 -7L6.6 -2.6L2.2 -3" />}
      {look === "crash" && <path class="mark-stroke" d="M-6 -6L6 6M-6 6L6 -6" />}
      {(look === "fault" || look === "partition" || look === "heal") && (
        <path class="mark-body" d="M0 -8.5L8.5 0L0 8.5L-8.5 0Z" />
      )}
    </g>
  );
}

/** Draws a line across all lanes: jagged when a partition begins, dotted when it heals. */
export function across(look: "partition" | "heal", y: number, width: number) {
  if (look === "heal") return <line class="across" x1="0" x2={width} y1={y} y2={y} stroke-dasharray="2 6" />;
  const teeth = Array.from(
    { length: Math.floor(width / 12) },
    (_, n) => `l6 ${n % 2 === 0 ? -5 : 5}l6 ${n % 2 === 0 ? 5 : -5}`,
  );
  return <path class="across" d={`M0 ${y}${teeth.join("")}`} />;
}

export function RoleBand({ role, x, from, to }: Readonly<Record<"role" | "x" | "from" | "to", number>>) {
  return (
    <g class={`role r${role}`}>
      <line x1={x} x2={x} y1={from} y2={to} />
      {role > 2 && <line class="role-inner" x1={x} x2={x} y1={from} y2={to} />}
    </g>
  );
}

const ICONS = {
  star: "M8 1.5l2 4.3 4.7.6-3.5 3.2.9 4.7L8 12l-4.1 2.3.9-4.7L1.3 6.4 6 5.8z",
  bolt: "M9 1L3 9h4l-1 6 6.500-8.500H8.200z",
} as const;

export function Icon({ name }: { readonly name: keyof typeof ICONS }) {
  return (
    <svg class={`icon ${name}`} width="14" height="14" viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}
