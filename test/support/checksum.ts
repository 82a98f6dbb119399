/** Returns the text of a file that dscheck wrote, without the checksum at its end. */
export function withoutChecksum(text: string): string {
  return text.replace(/(?:[ \t]{64}|\n\S+ dscheck may replace this file .*)\n$/, "\n");
}
