/** Text files as editors and shells save them. */

/**
 * Returns the text of a file, without a byte order mark, and with lines that end as elsewhere. PowerShell writes UTF-16
 * if the output of a command is sent to a file.
 */
export function decoded(bytes: Uint8Array): string {
  const encoding = utf16Of(bytes) ?? "utf-8";
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, "\n");
}

export function utf16Of(bytes: Uint8Array): "utf-16le" | "utf-16be" | null {
  const [first, second] = bytes;
  if (first === undefined || second === undefined) return null;
  // UTF-16 has a mark, or else a Latin letter at the beginning, of which one byte is 0.
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? "utf-16be" : null;
}
