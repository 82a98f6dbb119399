/** The legend of the diagram. It lists only the lines, bands and marks that occur in the trace. */

import type { View } from "../ui-state.ts";
import type { Way } from "./lines.ts";
import { Icon, RoleBand, WAY_STYLES } from "./shapes.tsx";

const WAY_NAMES: Readonly<Record<Way, string>> = {
  received: "received",
  overtaken: "late: a later one overtook it",
  again: "the same one, received again",
  copy: "a copy made by the network",
  lost: "lost",
  discarded: "discarded by its receiver, unread",
};

export function Legend({ view }: { readonly view: View }) {
  const { roles } = view.diagram.value;
  const steps = view.steps.value;
  const lines = view.lines.value;
  const ways = new Set(lines.flatMap(({ branches }) => branches.map(({ way }) => way)));
  return (
    <ul class="legend" aria-label="Legend">
      {steps.some(({ relevant }, at) => relevant && at > 0) && (
        <li>
          <Icon name="star" /> decided the failure
        </li>
      )}
      {steps.some(({ fault }) => fault) && (
        <li>
          <Icon name="bolt" /> fault
        </li>
      )}
      {(Object.keys(WAY_NAMES) as Way[])
        .filter((way) => ways.has(way))
        .map((way) => (
          <li key={way}>
            <svg width="42" height="14" viewBox="0 0 42 14" aria-hidden="true">
              <g class={`line ${way}`}>
                <path class="line-path" d="M2 7L32 7" stroke-dasharray={WAY_STYLES[way].dash} />
                {WAY_STYLES[way].double && <path class="line-inner" d="M2 7L32 7" />}
                <g transform="translate(32 7)">{WAY_STYLES[way].end}</g>
              </g>
            </svg>
            {WAY_NAMES[way]}
          </li>
        ))}
      {lines.some(({ waiting }) => waiting.length > 0) && (
        <li>
          <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
            <g class="line waiting">
              <circle class="line-ring" cx="7" cy="7" r="3.500" />
            </g>
          </svg>
          on its way at the end
        </li>
      )}
      {roles?.values.map((value, role) => (
        <li key={value}>
          <svg width="10" height="16" viewBox="0 0 10 16" aria-hidden="true">
            <line class="lane node" x1="5" x2="5" y1="0" y2="16" />
            {role > 0 && <RoleBand role={role} x={5} from={0} to={16} />}
          </svg>
          {value}
        </li>
      ))}
    </ul>
  );
}
