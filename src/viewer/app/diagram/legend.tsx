/** The legend of the diagram. It lists only the lines, bands and marks that occur in the trace. */

import type { UiState } from "../ui-state.ts";
import { FATE_STYLES, Icon, RoleBand } from "./shapes.tsx";

export function Legend({ ui }: { readonly ui: UiState }) {
  const { roles } = ui.diagram.value;
  const steps = ui.steps.value;
  const lines = ui.lines.value;
  const fates = new Set<string>(lines.flatMap(({ branches }) => branches.map(({ fate }) => fate)));
  return (
    <ul class="legend" aria-label="Legend">
      {steps.some(({ relevant }, at) => relevant && at > 0) && (
        <li>
          <Icon name="star" /> led to a value read
        </li>
      )}
      {steps.some(({ fault }) => fault) && (
        <li>
          <Icon name="bolt" /> fault
        </li>
      )}
      {Object.entries(FATE_STYLES)
        .filter(([fate]) => fates.has(fate))
        .map(([fate, { meaning, dash, double, end }]) => (
          <li key={fate}>
            <svg width="42" height="14" viewBox="0 0 42 14" aria-hidden="true">
              <g class={`line ${fate}`}>
                <path class="line-path" d="M2 7L32 7" stroke-dasharray={dash} />
                {double && <path class="line-inner" d="M2 7L32 7" />}
                <g transform="translate(32 7)">{end}</g>
              </g>
            </svg>
            {meaning}
          </li>
        ))}
      {lines.some(({ waiting }) => waiting.length > 0) && (
        <li>
          <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
            <g class="line waiting">
              <circle class="line-ring" cx="7" cy="7" r="3.500" />
            </g>
          </svg>
          still in flight when the trace ends
        </li>
      )}
      {[...(roles?.bands ?? [])].map(([value, role]) => (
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
