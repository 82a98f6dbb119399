/**
 * Lemma 17: a renaming that fixes the initial state and each budgeted step of a case permutes the behaviours of the case (lemma
 * 11). Let the *image* of a gate have the same value in the model of the renamed behaviour as the gate has in that of the
 * behaviour. A clause of the solver holds in the models of all behaviours. So its image holds in them too, and the solver may add
 * it.
 *
 * The image of a move or of a last vertex is the renamed one. All other values of a model follow from these as a least fixpoint.
 * So any other gate may have an image of the same kind whose inputs are the images of its own. This file tests that for every
 * gate.
 *
 * The gate of a query is a choice without an image. That keeps out the clauses of lemma 9, and all that are derived from them.
 */
import { FALSE, TRUE } from "../formula/circuit.ts";
import type { CaseFormula } from "../formula/formula.ts";
import { type Graph, moveTo, type Vertex } from "../graph/graph.ts";
import type { Literal } from "../sat/cnf.ts";
import { NO_IMAGE } from "../sat/symmetric-clauses.ts";
import type { RenamedColumns } from "./renamed.ts";

/** A gate, and the gate of the renamed event if the formula has one. */
type GatePair = readonly [gate: Literal | undefined, image: Literal | undefined];

/** Returns by variable the image of its gate, or NO_IMAGE. Returns null if the renaming does not map the formula onto itself. */
export function gateImages(formula: CaseFormula, renamed: RenamedColumns): Int32Array | null {
  const { circuit } = formula;
  const vertices = renamedVertices(formula.graph, renamed);
  if (vertices === null) return null;
  const choices = [...choicePairs(formula, vertices)];
  if (choices.some(([, image]) => image === undefined)) return null;
  const images = new Int32Array(circuit.kinds.length).fill(NO_IMAGE);
  const events: Literal[] = [];
  for (const [gate, image] of [...choices, ...eventPairs(formula, vertices, renamed)]) {
    if (gate === undefined || image === undefined) continue;
    images[gate >> 1] = image;
    events.push(gate);
  }
  images[TRUE >> 1] = TRUE;
  images[FALSE >> 1] = FALSE;
  const renamedInputs = (gate: Literal): Literal[] => {
    const inputs: Literal[] = [];
    for (let at = circuit.starts.all[gate >> 1]; at < circuit.ends.all[gate >> 1]; at++)
      inputs.push(images[circuit.inputs.all[at] >> 1]);
    return inputs;
  };
  // A shared gate comes after its inputs.
  for (let variable = 0; variable < images.length; variable++)
    if (images[variable] === NO_IMAGE)
      images[variable] =
        circuit.sharedGate(circuit.kinds.all[variable], renamedInputs(2 * variable)) ?? NO_IMAGE;
  const hasRenamedDefinition = (gate: Literal): boolean => {
    const image = images[gate >> 1];
    const [expected, actual] = [renamedInputs(gate), circuit.inputsOf(image)];
    return (
      circuit.kinds.all[gate >> 1] === circuit.kinds.all[image >> 1] &&
      expected.every((input) => actual.includes(input)) &&
      actual.every((input) => expected.includes(input))
    );
  };
  return events.every(hasRenamedDefinition) ? images : null;
}

/** Returns by vertex the renamed one; null if the graphs lack one. */
function renamedVertices({ abstraction, vertices }: Graph, renamed: RenamedColumns): Vertex[] | null {
  const byKey = new Map(vertices.map((vertex) => [`${vertex.projection.id} ${vertex.spent}`, vertex]));
  const images = vertices.map(({ node, projection, spent }) => {
    const values = projection.values.slice();
    for (const column of abstraction.layout.columns[node])
      values[renamed.column(column).offset] =
        column.abstractIndex < 0 ? renamed.value(column, projection.values[column.offset]) : 0;
    return byKey.get(`${abstraction.projections.intern(renamed.node(node), values).id} ${spent}`);
  });
  return images.every((image) => image !== undefined) ? images : null;
}

function* choicePairs(
  { graph, isLast, taken }: CaseFormula,
  vertices: readonly Vertex[],
): Generator<GatePair> {
  for (const { id } of graph.vertices) yield [isLast[id], isLast[vertices[id].id]];
  for (const { id, from, to } of graph.moves) {
    const image = moveTo(vertices[from.id], vertices[to.id].projection, to.spent);
    yield [taken[id], image && taken[image.id]];
  }
}

/** The updates of shared nodes get no image. So a formula that has such an update as a condition gets none either. */
function* eventPairs(
  formula: CaseFormula,
  vertices: readonly Vertex[],
  renamed: RenamedColumns,
): Generator<GatePair> {
  const { graph, visited, facts } = formula;
  const { layout, steps } = graph.abstraction;
  const { renaming } = renamed;
  for (const { id } of graph.vertices) yield [visited[id], visited[vertices[id].id]];
  for (const message of graph.messages.filter(({ link }) => link >= 0)) {
    const part = layout.engine.parts.renameMessage(message.link, message.part, renaming);
    const image = steps.messageOn(renaming.slots[message.link], part);
    yield [formula.gateOfMessage(message), formula.gateOfMessage(image)];
  }
  for (const [gate, { vertex, abstractIndex, value }] of facts) {
    const column = layout.abstractColumns[vertex.node][abstractIndex];
    const image = {
      vertex: vertices[vertex.id],
      abstractIndex: renamed.column(column).abstractIndex,
      value: renamed.value(column, value),
    };
    yield [gate, formula.gateOfFact(image)];
  }
}
