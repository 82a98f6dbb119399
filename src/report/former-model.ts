/** Says that a run has used the model of an earlier release. */
export function formerModelInWords({ modelOf }: { readonly modelOf?: string }): string[] {
  if (modelOf === undefined) return [];
  return [`This run used the model that the spec had in dscheck ${modelOf} (model-of=${modelOf}).`];
}
