/** Decodes text files, including the UTF-16 that PowerShell writes when output is redirected. */

/** Returns the text of a file, without a byte order mark, and with `\n` as the line ending. */
export function decoded(bytes: Uint8Array): string {
  const encoding = utf16Of(bytes) ?? "utf-8";
  return new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, "\n");
}

export function utf16Of(bytes: Uint8Array): "utf-16le" | "utf-16be" | null {
  const [first, second] = bytes;
  if (first === undefined || second === undefined) return null;
  // Detect UTF-16 by its byte order mark, or by the zero byte of a leading Latin character.
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? "utf-16be" : null;
}
