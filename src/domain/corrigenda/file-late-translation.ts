import type { Transaction } from "../../event-log/transactions.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { visibleText } from "../../platform/kernel/text.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import { requireDraft } from "../recommendation/translations/filed-translations.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { Conformity } from "../recommendation/versions/recommendation-version.entity.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { TranslationFiledEvent } from "../recommendation/recommendation.events.js";
import { MAX_STORED_TEXT_LENGTH, refuseTooLong } from "../recommendation/text-input.js";
import { refuseState } from "../refusals.js";
import { LATE_TRANSLATION_ROWS } from "./corrigendum.audit.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { readCorrigenda } from "./corrigendum.loaders.js";
import type { LateWords } from "./late-translation.entity.js";
import { takesLateWords } from "./shown-text.loaders.js";
import type { Place, ShownText } from "./shown-text.js";

export interface LateFiling {
  readonly locale: Locale;
  readonly words: ReadonlyMap<Place, string>;
  /** Whether the secretariat has compared the whole language with the original. It must be complete then. */
  readonly isChecked: boolean;
  /** Whether the words may take the place of checked ones. */
  readonly replacesChecked: boolean;
  /** The participation. */
  readonly by: string;
}

/** Files words beside the adopted version, or the check of those that are there. The caller must have locked the text. */
export async function fileLateTranslation(
  tx: Transaction,
  text: Recommendation,
  shown: ShownText,
  filing: LateFiling,
): Promise<void> {
  const { locale, words, isChecked, by } = filing;
  const { isPrinted, outdated } = shown.language(locale);
  const changed = new Map(
    [...words].filter(([place, sent]) => visibleText(sent) !== visibleText(shown.wordsAt(place, locale) ?? "")),
  );
  const confirmed = outdated.filter((place) => isChecked || words.has(place));
  await requireOpen(tx, text, shown, filing, [...changed.keys()]);
  if (changed.size + confirmed.length === 0 && isChecked === isPrinted) return;

  const wordsAt = (place: Place): string | undefined => changed.get(place) ?? shown.wordsAt(place, locale);
  if (joinText(shown.places.flatMap((place) => (place && wordsAt(place)) ?? [])).length > MAX_STORED_TEXT_LENGTH)
    refuseTooLong("paragraphs", MAX_STORED_TEXT_LENGTH);
  const earlier = shown.stored.late.find((translation) => translation.locale === locale)?.words ?? [];
  const all = new Map<Place, LateWords>(earlier.map((entry) => [entry.paragraphId, entry]));
  const afterCorrigendum = shown.stored.corrigenda.at(-1)?.number ?? 0;
  for (const place of [...changed.keys(), ...confirmed])
    all.set(place, { paragraphId: place, text: wordsAt(place)!, original: shown.originalAt(place), afterCorrigendum });
  const { id: versionId, number: version } = shown.version;
  await tx.query(
    `INSERT INTO late_translation (version_id, locale, words, is_checked, filed_by_id) VALUES ($1, $2, $3, $4, $5)
     ON CONFLICT (version_id, locale) DO UPDATE
     SET words = excluded.words, is_checked = excluded.is_checked, filed_by_id = excluded.filed_by_id, filed_at = excluded.filed_at`,
    [versionId, locale, JSON.stringify([...all.values()]), isChecked, by],
  );
  await tx.audit(LATE_TRANSLATION_ROWS, { version_id: versionId, locale });
  const payload = { recommendationId: text.id, version, locale, conformed: isChecked };
  tx.publish(TranslationFiledEvent, text.roundTableId, payload);
}

/** A check changes no word, so it stays possible for every printed language. Otherwise a corrigendum could outdate one for good. */
async function requireOpen(
  tx: Transaction,
  text: Recommendation,
  shown: ShownText,
  { locale, isChecked, replacesChecked }: LateFiling,
  changed: readonly Place[],
): Promise<void> {
  const { conformity, isVoted, isPrinted, outdated } = shown.language(locale);
  const refuseFixed = (why: string): never =>
    refuseState("RECOMMENDATION_STATE", text, `The recommendation is ${text.state}. ${why}`);
  if (conformity === Conformity.ORIGINAL) refuseFixed("This is its original, which only a corrigendum changes.");
  if (await tx.existsBy(DraftingGroup, { roundTableId: text.roundTableId }))
    refuseFixed("It is the copy of a drafting group. Translate the text at its round table.");
  if (isPrinted && isChecked && changed.length === 0) return;
  if (!(await findIn(tx, takesLateWords, text.id)))
    refuseFixed("The conclusions are published or the audit trail is closed, so it takes no more translations.");
  const onlyAddsTitle = isChecked && changed.every((place) => shown.wordsAt(place, locale) === undefined);
  if (isVoted && !onlyAddsTitle) refuseFixed("This language was voted on, so only a corrigendum changes it.");
  if (isPrinted && outdated.length === 0 && !onlyAddsTitle && !replacesChecked) requireDraft(Conformity.CONFORMED);
  const waiting = (await readCorrigenda(tx, text.id)).find(
    (corrigendum) => corrigendum.state === CorrigendumState.PROPOSED && corrigendum.locale === locale,
  );
  if (waiting && changed.length > 0)
    refuseState(
      "CORRIGENDUM_PROPOSED",
      waiting,
      "A proposed corrigendum quotes the words of this language. It must be confirmed or withdrawn first.",
    );
}
