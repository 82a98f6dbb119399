import mermaid from "mermaid";

/** Returns the type of a diagram. Throws if Mermaid cannot read it. */
export async function readDiagram(text: string): Promise<string> {
  return (await mermaid.parse(text)).diagramType;
}
