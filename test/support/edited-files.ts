import JSZip from "jszip";

/** Changes the XML of those parts of a Word file whose names match. */
export async function editFile(
  file: Buffer,
  change: (xml: string) => string,
  parts = /document\.xml$/,
): Promise<Buffer> {
  const zip = await JSZip.loadAsync(file);
  for (const part of zip.file(parts)) zip.file(part.name, change(await part.async("string")));
  return zip.generateAsync({ type: "nodebuffer" });
}

/** Replaces words as a person would. "¶" in the new ones starts a paragraph. */
export function retype(file: Buffer, words: Readonly<Record<string, string>>): Promise<Buffer> {
  return editFile(file, (xml) =>
    Object.entries(words).reduce((edited, [before, after]) => {
      if (!edited.includes(before)) throw new Error(`The file does not have "${before}".`);
      return edited.replace(before, after.replaceAll("¶", "</w:t></w:r></w:p><w:p><w:r><w:t>"));
    }, xml),
  );
}
