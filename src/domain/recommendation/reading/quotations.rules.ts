import { type Block, typedText } from "./block-text.rules.js";
import { endingOf } from "./phrases.rules.js";

/** A quotation mark that stays open for more paragraphs is taken for a slip. */
const MAX_QUOTED_PARAGRAPHS = 40;

/** Marks the paragraphs that are quoted after a colon. Their numbers are those of another text, so they are words. */
export function withQuotations(blocks: readonly Block[]): Block[] {
  const closes = blocks.map(({ text }) => /[”»"][\s.,;،؛]{0,3}(?:and|et|y)?$/u.test(text.slice(-8)));
  const isUnpaired = blocks.map(({ text }) => (text.match(/[“”«»"]/gu)?.length ?? 0) % 2 === 1);
  const endOf = (start: number): number => {
    if (!isUnpaired[start]) return closes[start] ? start : -1;
    for (let at = start + 1; at < Math.min(blocks.length, start + MAX_QUOTED_PARAGRAPHS); at += 1)
      if (closes[at] && isUnpaired[at] !== opensQuotation(blocks[at]!)) return at;
    return -1;
  };
  let end = -1;
  return blocks.map((block, index) => {
    const isAnnounced = index > 0 && (index === end + 1 || endingOf(blocks[index - 1]!.text) === ":");
    if (index > end && isAnnounced && opensQuotation(block)) end = endOf(index);
    return index > end || block.isStored ? block : { ...block, number: null, text: typedText(block), isQuoted: true };
  });
}

const opensQuotation = ({ number, text }: Block): boolean => !number && /^[“”«»"]/u.test(text);
