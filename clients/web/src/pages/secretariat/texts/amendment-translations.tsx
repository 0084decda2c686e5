import type { FormEvent } from "react";
import { TextsAmendmentsDocument, TextsFileAmendmentTranslationDocument } from "../../../api/generated/texts.js";
import { ofText } from "../../../live/event-subjects.js";
import type { Locale, TextsAmendmentsQuery } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { changeOf } from "../../../parts/text/change-of.js";
import { Pieces } from "../../../parts/text/pieces.js";
import { numberOf } from "../../../parts/text/voting-order.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { OtherTranslation } from "./other-translation.js";
import { directionOf, type Row, type Typed, withoutBlankLines } from "./translation.js";
import { useFormattedPaste } from "../../../features/pasting/use-formatted-paste.js";
import { HyphenNotes } from "../../../features/reading/hyphen-notes.js";

type Amendment = NonNullable<TextsAmendmentsQuery["recommendation"]>["amendments"][number];

interface AmendmentTranslationsProps {
  readonly textId: string;
  readonly to: Locale;
  /** The translated text, which the amendments change. */
  readonly rows: readonly Row[];
}

/** The open amendments with new words, each beside its translation. */
export function AmendmentTranslations({ textId, to, rows }: AmendmentTranslationsProps) {
  const { data, error, refetch } = useRoundTableQuery(
    TextsAmendmentsDocument,
    { id: textId, locale: locale() },
    { changedBy: ofText(textId, /^(Amendment|RecommendationRevised|DecisionDeclared)/) },
  );
  if (error && !data) return <Loading error={error} retry={refetch} />;
  const all = data?.recommendation?.amendments ?? [];
  const open = all.filter(({ kind, settledAt }) => settledAt === null && (kind === "ADD" || kind === "REPLACE"));
  if (open.length === 0) return null;
  const translationOf = (one: Amendment | undefined): string | undefined =>
    one?.translations.find((text) => text.locale === to)?.text;
  return (
    <>
      <h2>{t("amendments.title")}</h2>
      <p className="quiet">{t("amendments.words")}</p>
      <ul className="sheet translation">
        {open.map((one) => {
          const parent = one.parent && all.find(({ id }) => id === one.parent!.id);
          const paragraph = rows.find(({ key }) => one.kind === "REPLACE" && key === one.paragraph?.paragraphId);
          const before = parent ? translationOf(parent) : paragraph?.filed;
          return (
            <AmendmentItem
              key={one.id}
              amendment={one}
              version={data!.recommendation!.currentVersion.number}
              to={to}
              filed={translationOf(one) ?? ""}
              before={before ?? ""}
            />
          );
        })}
      </ul>
    </>
  );
}

interface AmendmentItemProps {
  /** The number of the version of the text with which the amendment was loaded. */
  readonly version: number;
  readonly amendment: Amendment;
  readonly to: Locale;
  /** The translation on the server; an empty text if there is none. */
  readonly filed: string;
  /** The translation of what the amendment changes, to begin with. */
  readonly before: string;
}

function AmendmentItem({ amendment, version, to, filed, before }: AmendmentItemProps) {
  const draft = useDraft(`translated amendment ${to} ${amendment.id}`);
  const typed = draft.text === "" ? null : (JSON.parse(draft.text) as Pick<Typed, "text" | "seen">);
  const file = useAction(TextsFileAmendmentTranslationDocument);
  const text = typed?.text ?? (filed || before);
  const seen = typed?.seen ?? filed;
  const other = [seen, text.trim(), ""].includes(filed) ? null : filed;
  const write = (next: Pick<Typed, "text" | "seen">): void => draft.write(JSON.stringify(next));
  const name = nameOf(amendment.proposedBy);
  const change = changeOf(amendment);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const original = { amendmentId: amendment.id, wordingHash: amendment.wordingHash, expectedVersion: version };
    const input = { ...original, locale: to, text: withoutBlankLines(text), expectedText: seen };
    if ((await file.run({ input }))?.kind === "done") draft.remove();
  };
  const paste = useFormattedPaste(text, (words) => write({ text: words, seen }));
  return (
    <li className="both">
      <div>
        <p className="small quiet">
          <bdi>{numberOf(amendment)}</bdi> · <bdi>{name}</bdi> {change}
        </p>
        <p className="both-pieces" dir="auto">
          <Pieces pieces={amendment.pieces} />
        </p>
      </div>
      <form onSubmit={(event) => void submit(event)}>
        <LimitedTextarea
          name={draft.name}
          rows={3}
          limit={300_000}
          lang={to.toLowerCase()}
          dir={directionOf(to)}
          aria-label={t("amendments.field", { language: enumLabel("language", to), name, change })}

          {...paste.props}
        />
        {paste.note}
        <HyphenNotes text={withoutBlankLines(text)} before={before} />
        {other !== null && (
          <OtherTranslation
            text={other}
            to={to}
            onUse={() => write({ text: other, seen: filed })}
            onKeep={() => write({ text, seen: filed })}
          />
        )}
        <Problem message={file.problem} />
        {other === null && text !== filed && text !== before && text.trim() !== "" && (
          <button type="submit" className="button" disabled={file.isBusy}>
            {t("amendments.file")}
          </button>
        )}
      </form>
      <span className="both-done">{filed !== "" && text === filed && <Icon name="check" />}</span>
    </li>
  );
}
