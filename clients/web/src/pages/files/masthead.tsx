import { type FormEvent, useState } from "react";
import { MastheadDocument, MastheadSetNameDocument } from "../../api/generated/files.js";
import type { MastheadFieldsFragment } from "../../api/generated/types.js";
import { type Language, LANGUAGE_NAMES, LANGUAGES, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { LimitedInput } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { EmblemField } from "./emblem-field.js";

/** Where the secretariat names the organisation and uploads its emblem. */
export function Masthead({ id }: { readonly id: string }) {
  const [{ data }, execute] = useQuery({ query: MastheadDocument, variables: { id }, requestPolicy: "network-only" });
  const conference = data?.conference;
  if (!conference) return null;
  return (
    <section className="panel masthead" aria-labelledby="masthead">
      <h2 id="masthead">{t("masthead.title")}</h2>
      <p className="quiet">{t("masthead.words")}</p>
      <Names conference={conference} />
      <EmblemField
        conferenceId={id}
        dataUrl={conference.emblem?.dataUrl}
        reload={() => execute({ requestPolicy: "network-only" })}
      />
    </section>
  );
}

const localeOf = (language: Language) => language.toUpperCase() as Uppercase<Language>;

function Names({ conference: { id, organisationNames } }: { readonly conference: MastheadFieldsFragment }) {
  const save = useAction(MastheadSetNameDocument);
  const [typed, setTyped] = useState<Partial<Record<Language, string>>>({});
  const [isSaved, setSaved] = useState(false);
  const nameIn = (language: Language): string =>
    typed[language] ?? organisationNames.find(({ locale }) => locale === localeOf(language))?.text ?? "";
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const filled = LANGUAGES.filter((language) => nameIn(language).trim() !== "");
    const names = filled.map((language) => ({ locale: localeOf(language), text: nameIn(language) }));
    setSaved((await save.run({ input: { conferenceId: id, names } }))?.kind === "done");
  };
  return (
    <form onSubmit={(event) => void submit(event)}>
      <fieldset>
        <legend>{t("masthead.name")}</legend>
        {LANGUAGES.map((language) => (
          <label key={language}>
            <bdi lang={language}>{LANGUAGE_NAMES[language]}</bdi>
            <LimitedInput
              lang={language}
              dir="auto"
              limit={200}
              value={nameIn(language)}
              onChange={({ target }) => {
                setTyped((earlier) => ({ ...earlier, [language]: target.value }));
                setSaved(false);
              }}
            />
          </label>
        ))}
      </fieldset>
      <p className="small quiet">{t("masthead.nameHint")}</p>
      <Problem message={save.problem} />
      <p className="row-of-buttons">
        <button type="submit" className="button is-main" disabled={save.isBusy}>
          {t("masthead.save")}
        </button>
        <span role="status">{isSaved && t("masthead.saved")}</span>
      </p>
    </form>
  );
}
