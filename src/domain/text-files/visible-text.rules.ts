/** Marks where words were left out, until their paragraph is complete. Neither XML nor a text can contain it. */
export const GAP = "\uffff";

/** Removes the marks, and the space that a left-out word leaves beside another space or before a sign. */
export function closeGaps(text: string): string {
  return text.replace(/ ?\uffff[ \uffff]*([,.;:)،؛])?/g, (gap, sign?: string) => {
    if (sign) return gap.endsWith(` ${sign}`) ? ` ${sign}` : sign;
    return gap.includes(" ") ? " " : "";
  });
}

/** Keeps raised figures raised, or 10⁶ would become 106. */
export function raised(text: string): string {
  return text.replace(/\d|[-−](?=\d|$)/g, (one) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(one)] ?? "⁻");
}
