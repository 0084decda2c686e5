import { type FormEvent, useState } from "react";
import { PersonalDataEraseTextDocument, PersonalDataTextsDocument } from "../../../api/generated/personal-data.js";
import type { PersonalDataTextsQuery } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { isTooLongToSearch, SEARCH_LIMITS } from "../../../parts/forms/search-limits.js";
import type { Participant } from "../parts/use-participants.js";

type Text = NonNullable<NonNullable<PersonalDataTextsQuery["conference"]>["erasableTexts"]>[number];

export interface TextFilter {
  readonly words?: string;
  /** True if `words` is the name of somebody who was just anonymised, and so stands in no field of the page. */
  readonly isErasedName?: boolean;
  readonly author?: Participant;
}

/** The limit of `Conference.erasableTexts`. */
const MAX_TEXTS = 100;

interface TextsProps {
  readonly conferenceId: string;
  readonly filter: TextFilter | null;
  readonly onFilter: (filter: TextFilter) => void;
  readonly onErased: () => void;
}

/** Finds stored texts, also withdrawn ones, and erases them. */
export function Texts({ conferenceId, filter, onFilter, onErased }: TextsProps) {
  const [typed, setTyped] = useState("");
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (typed.trim() !== "") onFilter({ words: typed.trim() });
  };
  const isTooLong = isTooLongToSearch(filter?.words ?? "");
  return (
    <section className="panel desk-part" aria-labelledby="privacy-texts">
      <h2 id="privacy-texts">{t("privacy.texts")}</h2>
      <p className="quiet">{t("privacy.textsWords")}</p>
      <form className="desk-form is-row" onSubmit={submit}>
        <label>
          {t("privacy.words")}
          <input
            type="search"
            dir="auto"
            value={typed}
            onInput={({ currentTarget }) => setTyped(currentTarget.value)}
          />
        </label>
        <button type="submit" className="button">
          {t("privacy.find")}
        </button>
      </form>
      {isTooLong && <p role="alert">{t("search.tooLong", SEARCH_LIMITS)}</p>}
      {filter && !isTooLong && (
        <Found
          key={filter.words ?? filter.author?.id}
          conferenceId={conferenceId}
          filter={filter}
          onErased={onErased}
        />
      )}
    </section>
  );
}

type ListProps = Pick<TextsProps, "conferenceId" | "onErased">;

/** The texts that have a name; nothing if there are none. */
export function TextsWithName({ name, ...props }: ListProps & { readonly name: string }) {
  const { texts, error, reload, erased } = useTexts({ words: name }, props);
  if (!texts) return <Loading error={error} retry={reload} />;
  if (texts.length === 0) return null;
  return (
    <div>
      <p>{t("privacy.textsWithName")}</p>
      <ul>
        {texts.map((text) => (
          <Row key={text.textId} text={text} onErased={erased} />
        ))}
      </ul>
    </div>
  );
}

function useTexts(filter: TextFilter, { conferenceId, onErased }: ListProps) {
  const [{ data, error }, execute] = useQuery({
    query: PersonalDataTextsDocument,
    variables: { id: conferenceId, locale: locale(), text: filter.words ?? null, authorId: filter.author?.id ?? null },
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const erased = (): void => {
    reload();
    onErased();
  };
  return { texts: data?.conference?.erasableTexts, error, reload, erased };
}

function Found({ filter, ...props }: ListProps & { readonly filter: TextFilter }) {
  const { texts, error, reload, erased } = useTexts(filter, props);
  if (!texts) return <Loading error={error} retry={reload} />;
  const found = filter.isErasedName ? "privacy.textsStillNamed" : "privacy.textsFound";
  return (
    <>
      <p role="status" ref={reveal}>
        {filter.author && <bdi>{filter.author.displayName}: </bdi>}
        {t(texts.length < MAX_TEXTS ? found : "privacy.newestTexts", { count: texts.length })}
      </p>
      <ul>
        {texts.map((text) => (
          <Row key={text.textId} text={text} onErased={erased} />
        ))}
      </ul>
    </>
  );
}

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView({ block: "nearest" });

function Row({ text, onErased }: { readonly text: Text; readonly onErased: () => void }) {
  const { textId, kind, excerpt, writtenAt, roundTable } = text;
  const times = useTimes();
  const erase = useAction(PersonalDataEraseTextDocument);
  const [isAsking, setAsking] = useState(false);
  const confirm = async (): Promise<void> => {
    if ((await erase.run({ input: { textId } }))?.kind !== "done") return;
    announceNow(t(`privacy.${kind}_ERASED`));
    onErased();
  };
  return (
    <li>
      <div>
        <p className="small quiet">
          {t(`privacy.${kind}`)} · <bdi>{roundTable.title}</bdi> · {times.moment(writtenAt)}
        </p>
        {excerpt === null ? <p className="quiet">{t("privacy.withdrawn")}</p> : <p dir="auto">{excerpt}</p>}
      </div>
      <button type="button" className="button is-small" aria-expanded={isAsking} onClick={() => setAsking(true)}>
        {t("privacy.erase")}
      </button>
      {isAsking && (
        <Confirmation
          label={t("privacy.eraseNow")}
          action={erase}
          onCancel={() => setAsking(false)}
          onConfirm={() => void confirm()}
        >
          {t(
            kind === "DRAFT"
              ? "privacy.eraseDraftWords"
              : kind === "AMENDMENT"
                ? "privacy.eraseAmendmentWords"
                : "privacy.eraseWords",
          )}
        </Confirmation>
      )}
    </li>
  );
}
