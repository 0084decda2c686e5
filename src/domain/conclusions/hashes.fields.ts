import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { type ArrangedConclusions, paragraphsOfItems } from "./conclusions.loaders.js";
import { hasHashes } from "./conclusions.rules.js";
import { ConclusionsObject } from "./conclusions.types.js";

/** Gives out the stored hashes only while the content has them. */
@Resolver(() => ConclusionsObject)
export class ConclusionsHashesResolver {
  /** Each request loads its own document, and hashes it once for all these fields. */
  private readonly checks = new WeakMap<ArrangedConclusions, Promise<boolean>>();

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "Hexadecimal SHA-256 hash of {series, number, title, preamble: [{locale, text}], items: [{number, symbol, title, titles: [{locale, text}], origins, texts: [{locale, text}]}]} in canonical JSON (sorted keys, NFC). An item whose title has no translation has no `titles`. `series` is the code of the conference series and `number` the number of the conference in it. Null while the document is a draft, and unless `isIntact`.",
  })
  async hash(@Root() root: ConclusionsObject, @Ctx() context: Context): Promise<string | null> {
    return (await this.isIntact(root, context)) ? root.document.conclusions.hash : null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "A hash that also covers what decides the numbering: hexadecimal SHA-256 of {hash, items: [[{locale, paragraphs: [{kind, level, text}]}]]} in canonical JSON, with the languages of each item as in its `texts`. Null if `hash` is null, or if a release up to 0.3.0 has published the document.",
  })
  async paragraphsHash(@Root() root: ConclusionsObject, @Ctx() context: Context): Promise<string | null> {
    return (await this.isIntact(root, context)) ? root.document.conclusions.paragraphsHash : null;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "False if the content no longer has the hashes of its publication, because somebody has changed the database. True for a draft.",
  })
  isIntact(@Root() { document }: ConclusionsObject, @Ctx() context: Context): Promise<boolean> {
    if (!this.checks.has(document)) this.checks.set(document, check(document, context));
    return this.checks.get(document)!;
  }
}

async function check(document: ArrangedConclusions, context: Context): Promise<boolean> {
  if (!document.conclusions.publishedAt) return true;
  const paragraphs = await Promise.all(
    document.items.map(({ versionId }) => context.load(paragraphsOfItems, versionId)),
  );
  return hasHashes(document, paragraphs, document.conclusions);
}
