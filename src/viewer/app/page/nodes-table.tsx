/** The nodes side by side at the end of a trace; see report/node-table.ts. */
import { Fragment } from "preact";
import type { NodeTable, NodeTableRow, TableCell } from "../../../report/node-table.ts";
import { stepName } from "../../../report/notation.ts";
import type { UiState } from "../ui-state.ts";
import { StepLink } from "./story.tsx";

export function NodesTable({ ui, table }: { readonly ui: UiState; readonly table: NodeTable }) {
  const { variable, nodes, rows } = table;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and the keyboard must reach what scrolls
    <section class="side-by-side" aria-label={`${nodes.join(", ")} side by side`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            {variable === "" ? <td /> : <th scope="col">{variable}</th>}
            {nodes.map((node) => (
              <th key={node} scope="col">
                {node}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => (
            <Row key={at} ui={ui} row={row} nodes={nodes} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** Lets a long value wrap only after its commas, so that a name stays beside its value. */
function withPairsWhole(text: string): string {
  return text.replaceAll(": ", ":\u00a0").replaceAll(/ (=>|\|->) /g, "\u00a0$1\u00a0");
}

function writerLabel(ui: UiState, step: number): string {
  return `@${step}: step ${step}, ${stepName(ui.trace.value.steps[step])}`;
}

interface RowProps {
  readonly ui: UiState;
  readonly row: NodeTableRow;
  readonly nodes: readonly string[];
}

function Row({ ui, row: { label, depth, cells, conflicts }, nodes }: RowProps) {
  const isUnread = (cell: TableCell): boolean =>
    depth === 0 && cell.every(({ writtenAt }) => writtenAt === undefined);
  return (
    <tr class={`${depth > 0 ? "part" : ""}${conflicts ? " conflicts" : ""}`} style={{ "--depth": depth }}>
      <th scope="row" colSpan={cells.length === 0 ? nodes.length + 1 : 1}>
        {label}
      </th>
      {cells.map((cell, at) => (
        <td key={nodes[at]} class={isUnread(cell) ? "unread" : undefined}>
          {cell.map(({ text, writtenAt }, side) => (
            <Fragment key={side}>
              {side > 0 && " → "}
              {withPairsWhole(text)}
              {writtenAt !== undefined && (
                <>
                  {" "}
                  <StepLink ui={ui} step={writtenAt} label={writerLabel(ui, writtenAt)}>
                    @{writtenAt}
                  </StepLink>
                </>
              )}
            </Fragment>
          ))}
        </td>
      ))}
    </tr>
  );
}
