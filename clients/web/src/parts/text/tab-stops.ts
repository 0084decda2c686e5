/** Returns tab stops that no cell of a table in the text reaches, so that each figure stands in its column. */
export function tabStops(text: string): { readonly tabSize: string } | undefined {
  if (!text.includes("\t")) return undefined;
  const cells = text.split("\n").flatMap((line) => line.split("\t").slice(0, -1));
  return { tabSize: `${cells.reduce((width, { length }) => Math.max(width, length), 0) + 3}ch` };
}
