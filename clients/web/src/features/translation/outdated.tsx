import type { Locale, OutdatedFieldsFragment } from "../../api/generated/types.js";
import { isRightToLeft, language, locale, t } from "../../messages/messages.js";
import { aroundChanges } from "../../parts/text/around-changes.js";
import { Pieces } from "../../parts/text/pieces.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { TranslationLabel } from "./label.js";

interface OutdatedProps {
  readonly outdated: OutdatedFieldsFragment;
  readonly from: Locale;
}

/** The words of the original that have changed since it was translated. */
export function ChangedSince({ outdated, from }: OutdatedProps) {
  return (
    <p className="translation-changes" lang={language()} dir={isRightToLeft() ? "rtl" : "ltr"}>
      {t("translation.changedSince")}{" "}
      <bdi {...writtenIn(from)}>
        <Pieces pieces={aroundChanges(outdated.pieces)} />
      </bdi>
    </p>
  );
}

interface OutdatedTitleProps {
  readonly outdated: OutdatedFieldsFragment | null | undefined;
  readonly from: Locale;
}

/** Stands below a title that has changed since it was translated into the language of the page. */
export function OutdatedTitle({ outdated, from }: OutdatedTitleProps) {
  if (!outdated) return null;
  return (
    <div className="outdated-title">
      <p className="words">{outdated.text}</p>
      <TranslationLabel state="outdated" from={from} />
      <ChangedSince outdated={outdated} from={from} />
    </div>
  );
}

interface Version {
  readonly originalLocale: Locale;
  readonly languages: readonly { readonly locale: Locale; readonly outdatedTitle: OutdatedFieldsFragment | null }[];
}

export function OutdatedTitleOf({ version: { originalLocale, languages } }: { readonly version: Version }) {
  const own = languages.find((one) => one.locale === locale());
  return <OutdatedTitle outdated={own?.outdatedTitle} from={originalLocale} />;
}
