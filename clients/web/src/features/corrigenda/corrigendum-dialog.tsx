import { useState } from "react";
import { CorrigendumProposeDocument, CorrigendumWordsDocument } from "../../api/generated/corrigendum-desk.js";
import type { CorrigendumWordsQuery, Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Loading } from "../../parts/frame/loading.js";
import { Select } from "../../parts/forms/select.js";
import { compare } from "../../parts/text/compare.js";
import { Pieces } from "../../parts/text/pieces.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { aroundChanges } from "../../parts/text/around-changes.js";
import { AddPersonLink } from "./add-person-link.js";
import { nameOfPlace } from "./corrigenda.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";

type Version = NonNullable<CorrigendumWordsQuery["recommendation"]>["currentVersion"];

/** The title, which has no id, or a paragraph. */
interface Place {
  readonly paragraphId: string | null;
  readonly number: string | null;
  readonly present: string;
}

interface CorrigendumDialogProps extends Closable {
  readonly textId: string;
  readonly conferenceId: string;
  readonly language: Locale;
}

/** Proposes a corrigendum: the user changes the words of one language in place, and gives a reason. */
export function CorrigendumDialog({ textId, conferenceId, language, onClose }: CorrigendumDialogProps) {
  const [{ data, error }, execute] = useQuery({
    query: CorrigendumWordsDocument,
    variables: { id: textId },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const version = data?.recommendation?.currentVersion;
  const languages = version?.languages.flatMap((one) => (one.conformity ? one.locale : [])) ?? [];
  const [chosen, choose] = useState(language);
  const locale = !version || languages.includes(chosen) ? chosen : version.originalLocale;
  const propose = useAction(CorrigendumProposeDocument);
  const [isEmpty, setEmpty] = useState(false);
  const reason = useDraft(`corrigendum reason ${textId}`);
  const words = useDraft(`corrigendum ${locale} ${textId}`);
  const typed = JSON.parse(words.text || "{}") as Readonly<Record<string, string | undefined>>;
  const places = version ? placesOf(version, locale) : [];
  const send = async () => {
    const changes = places.flatMap(({ paragraphId, present }) => {
      const text = typed[paragraphId ?? ""]?.trim() ?? present;
      return text === present ? [] : { paragraphId, text, expectedText: present };
    });
    setEmpty(changes.length === 0);
    if (changes.length === 0) return null;
    const input = { recommendationId: textId, locale, changes, reason: reason.text, idempotencyKey: propose.key() };
    const outcome = await propose.run({ input });
    if (outcome?.kind === "done") for (const draft of [reason, words]) draft.remove();
    else if (outcome?.kind === "refused") reload();
    return outcome;
  };
  const write = ({ paragraphId, present }: Place, text: string): void => {
    setEmpty(false);
    words.write(JSON.stringify({ ...typed, [paragraphId ?? ""]: text === present ? undefined : text }));
  };
  const action = { isBusy: propose.isBusy, problem: isEmpty ? t("corrigenda.unchanged") : propose.problem };
  return (
    <FormDialog
      title={t("corrigenda.dialog")}
      label={t("corrigenda.send")}
      action={action}
      onSend={send}
      onClose={onClose}
    >
      {data?.recommendation?.lacksSecondPerson ? (
        <p className="notice is-warning" role="alert">
          {t("corrigenda.needsSecond")} <AddPersonLink conferenceId={conferenceId} onFollow={onClose} />
        </p>
      ) : (
        <p>{t("corrigenda.words")}</p>
      )}
      <label>
        {t("corrigenda.reason")}
        <LimitedTextarea
          required
          rows={2}
          dir="auto"
          limit={500}
          value={reason.text}
          onChange={({ target }) => reason.write(target.value)}
        />
      </label>
      {!version && <Loading error={error} retry={reload} />}
      {languages.length > 1 && (
        <label>
          {t("corrigenda.language")}
          <Select
            value={locale}
            options={languages.map((value) => ({ value, label: enumLabel("language", value) }))}
            onChoose={(value) => choose(value as Locale)}
          />
        </label>
      )}
      {places.map((place) => (
        <Words
          key={place.paragraphId ?? ""}
          place={place}
          locale={locale}
          text={typed[place.paragraphId ?? ""]}
          write={write}
        />
      ))}
    </FormDialog>
  );
}

function placesOf({ languages, originalLocale, correctedParagraphs }: Version, locale: Locale): Place[] {
  const titleIn = (wanted: Locale) => languages.find((one) => one.locale === wanted)?.correctedTitle;
  return [
    { paragraphId: null, number: null, present: titleIn(locale) ?? titleIn(originalLocale) ?? "" },
    ...correctedParagraphs.map(({ paragraphId, number, texts }) => {
      return { paragraphId, number, present: texts.find((one) => one.locale === locale)!.text };
    }),
  ];
}

interface WordsProps {
  readonly place: Place;
  readonly locale: Locale;
  /** Undefined while the user has not changed the words. */
  readonly text: string | undefined;
  readonly write: (place: Place, text: string) => void;
}

/** Below changed words stands how they differ from the present ones, which another corrigendum may have changed meanwhile. */
function Words({ place, locale, text, write }: WordsProps) {
  const { paragraphId, number, present } = place;
  const language = writtenIn(locale);
  const paste = useFormattedPaste(text ?? present, (words) => write(place, words));
  return (
    <div className="corrigendum-words">
      <label>
        {nameOfPlace(paragraphId, number)}
        <LimitedTextarea
          {...language}
          required
          rows={Math.min(12, Math.ceil(present.length / 40))}
          limit={paragraphId === null ? 300 : 300_000}

          {...paste.props}
        />
      </label>
      {paste.note}
      {text !== undefined && (
        <p className="small" {...language}>
          <Pieces pieces={aroundChanges(compare(present, text))} />
        </p>
      )}
    </div>
  );
}
