import { fileText } from "../../src/extensions/text-files/file-text.rules.js";
import { readFile } from "../../src/extensions/text-files/process/read-file.js";

/** Reads a file as the route does. `lines` are its paragraphs with their labels. */
export async function read(file: Buffer) {
  const text = fileText(await readFile(file), "EN");
  return {
    ...text,
    lines: text.paragraphs.map(({ label, text }) => (label ? `${label} ${text}` : text)),
    apart: text.setApart.map(({ kind, text }) => `${kind} ${text}`),
    noted: text.notes.map(({ kind, typed }) => `${kind} ${typed}`.trim()),
  };
}

/** Returns the labels of paragraphs. "P" marks the preamble, and "-" an operative paragraph without a label. */
export function shown(paragraphs: readonly { kind: string; label: string | null }[]): string {
  return paragraphs.map(({ kind, label }) => (kind === "PREAMBULAR" ? `P${label ?? ""}` : (label ?? "-"))).join(" ");
}
