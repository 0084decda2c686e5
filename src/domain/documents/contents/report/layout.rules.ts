import type { Block, TextBlock } from "../../document.js";
import type { Wording } from "../../wording.js";

/** Returns the blocks below their heading, or nothing if there are none. */
export const section = (kind: TextBlock["kind"], heading: string, blocks: readonly Block[]): Block[] =>
  blocks.length > 0 ? [{ kind, text: heading }, ...blocks] : [];

/** Returns short facts in one line. Each keeps its own direction. */
export const factLine = (facts: readonly (string | false | null | undefined)[], wording: Wording): string =>
  facts.flatMap((fact) => (fact ? wording.list([fact]) : [])).join(" · ");
