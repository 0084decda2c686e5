/** Words of a paragraph, and where they begin in it, in Unicode code points. */
export interface Quotation {
  readonly quote: string;
  readonly quoteStart: number;
}

/** The id of the element that contains the words of a paragraph. Anything else in it has the attribute `data-aside`. */
export const wordsId = (paragraphId: string): string => `words-${paragraphId}`;

/** Returns the part of the selection that lies in a paragraph; null if there is none. */
export function selectedWords(paragraphId: string): Quotation | null {
  const selection = getSelection();
  if (!selection?.rangeCount) return null;
  const range = selection.getRangeAt(0);
  const shown = document.querySelectorAll(`#${wordsId(paragraphId)}, [data-words="${paragraphId}"]`);
  const element = [...shown].find((one) => range.intersectsNode(one));
  if (!element) return null;
  const all = new Range();
  all.selectNodeContents(element);
  const text = wordsIn(all);
  const offsetOf = (node: Node, offset: number): number => {
    const before = all.cloneRange();
    const side = before.comparePoint(node, offset);
    if (side !== 0) return side < 0 ? 0 : text.length;
    before.setEnd(node, offset);
    return wordsIn(before).length;
  };
  const start = offsetOf(range.startContainer, range.startOffset);
  const words = text.slice(start, offsetOf(range.endContainer, range.endOffset));
  const quote = words.trim();
  return quote === "" ? null : { quote, quoteStart: [...text.slice(0, start + words.indexOf(quote))].length };
}

function wordsIn(range: Range): string {
  const copy = range.cloneContents();
  copy.querySelectorAll("[data-aside]").forEach((aside) => aside.remove());
  return copy.textContent;
}
