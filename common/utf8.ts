/** Returns the text of a file, without a byte order mark; null if it is not UTF-8. */
export function utf8Of(bytes: Uint8Array): string | null {
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    // No text may contain U+0000. UTF-16 has it, and can otherwise be valid UTF-8.
    return text.includes("\0") ? null : text;
  } catch {
    return null;
  }
}
