import type { Locale } from "../../platform/graphql/locale.js";
import type { Paragraph } from "../recommendation/paragraphs.rules.js";
import {
  bindingsOf,
  type Bindings,
  carryReferences,
  type MeantTarget,
} from "../recommendation/references/references.rules.js";
import type { ParagraphSource, Source } from "./assemble-text.rules.js";

type MergedParagraph = Paragraph & { readonly origins: readonly ParagraphSource[] };

/** Returns what the references of a merged or forwarded text meant in their sources, where the new numbers say otherwise. */
export function mergedReferences(paragraphs: readonly MergedParagraph[], locale: `${Locale}`): MeantTarget[] {
  const keyOf = (source: Source, id: string): string => `${source.versionId} ${id}`;
  const newIds = new Map(
    paragraphs.flatMap(({ id, origins }) => origins.map((one) => [keyOf(one.source, one.paragraph.id), id] as const)),
  );
  const sources = new Set(paragraphs.map(({ origins }) => origins[0]!.source));
  const bindings = new Map([...sources].map((source) => [source, bindingsIn(source, locale)]));
  const before = paragraphs.map(({ id, origins }) => {
    const { source, paragraph } = origins[0]!;
    const bound = bindings.get(source)!.get(paragraph.id)!;
    // A target that was left out keeps its old id, so the reference counts as broken.
    const targetOf = (old: string | null): string | null => old && (newIds.get(keyOf(source, old)) ?? old);
    return [id, bound.map(({ reference, targetId }) => ({ reference, targetId: targetOf(targetId) }))] as const;
  });
  return carryReferences(new Map(before), paragraphs, locale);
}

/** What a source has stored counts the references of its original language, so it is not used for a translation. */
function bindingsIn(source: Source, locale: `${Locale}`): Bindings {
  const paragraphs = source.paragraphs.map((one) => ({ ...one, text: one.texts.get(locale) ?? "", place: [] }));
  return bindingsOf({ paragraphs, locale, meant: source.locale === locale ? source.meantTargets : [] });
}
