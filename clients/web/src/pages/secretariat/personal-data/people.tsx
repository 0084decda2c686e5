import { type FormEvent, useState } from "react";
import {
  PersonalDataAnonymiseDocument,
  PersonalDataCorrectNameDocument,
  PersonalDataDelegationsDocument,
  PersonalDataEraseNameDocument,
} from "../../../api/generated/personal-data.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf, searchable } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { type Participant, useParticipants } from "../parts/use-participants.js";
import { NameErasure } from "./name-erasure.js";
import type { TextFilter } from "./texts.js";

const MAX_SHOWN = 20;

interface PeopleProps {
  readonly conferenceId: string;
  readonly onShowTexts: (filter: TextFilter) => void;
  readonly onChanged: () => void;
}

/** Finds a participant by name, also one who has left, and offers what can be done for them. */
export function People({ conferenceId, onShowTexts, onChanged }: PeopleProps) {
  const { participants, error, reload } = useParticipants(conferenceId);
  const [{ data }] = useQuery({
    query: PersonalDataDelegationsDocument,
    variables: { id: conferenceId, locale: locale() },
  });
  const [typed, setTyped] = useState("");
  const words = searchable(typed).split(/\s+/).filter(Boolean);
  const matches = ({ displayName }: Participant): boolean =>
    words.every((word) => searchable(displayName).includes(word));
  const found = words.length === 0 ? [] : (participants?.filter(matches) ?? []);
  const placeOf = ({ delegate, isSecretariat }: Participant): string => {
    const delegation = data?.conference?.delegations.find(({ id }) => id === delegate?.delegation.id);
    return delegation ? nameOf(delegation) : isSecretariat ? t("privacy.secretariat") : "";
  };
  const changed = (name: string | null): void => {
    if (name !== null) setTyped(name);
    reload();
    onChanged();
  };
  return (
    <section className="panel desk-part" aria-labelledby="privacy-people">
      <h2 id="privacy-people">{t("privacy.people")}</h2>
      <label className="search">
        {t("privacy.findPerson")}
        <input type="search" dir="auto" value={typed} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
      </label>
      {!participants && <Loading error={error} retry={reload} />}
      <p className="quiet small" role="status">
        {participants && words.length > 0 && t("privacy.peopleFound", { count: found.length })}{" "}
        {found.length > MAX_SHOWN && t("privacy.typeMore")}
      </p>
      <ul>
        {found.slice(0, MAX_SHOWN).map((person) => (
          <Person
            key={person.id}
            conferenceId={conferenceId}
            person={person}
            place={placeOf(person)}
            onShowTexts={onShowTexts}
            onChanged={changed}
          />
        ))}
      </ul>
      {words.length > 0 && (
        <TypedName key={typed} conferenceId={conferenceId} name={typed.trim()} onChanged={onChanged} />
      )}
    </section>
  );
}

/** For a guest, a person who is anonymised already, and another spelling of a name. */
function TypedName({ conferenceId, name, onChanged }: Omit<PeopleProps, "onShowTexts"> & { readonly name: string }) {
  const erase = useAction(PersonalDataEraseNameDocument);
  const [isOpen, setOpen] = useState(false);
  const [erasureCount, setErasureCount] = useState(0);
  const confirm = async (keptMentionIds: string[]): Promise<void> => {
    if ((await erase.run({ input: { conferenceId, name, keptMentionIds } }))?.kind !== "done") return;
    setErasureCount(erasureCount + 1);
    announceNow(t("privacy.NAME_ERASED"));
    onChanged();
  };
  return (
    <>
      <p>
        <button type="button" className="button is-small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t("privacy.findTyped")}
        </button>
      </p>
      {isOpen && (
        <NameErasure key={erasureCount} conferenceId={conferenceId} name={name} onTextErased={onChanged}>
          {(keptIds, hasMentions) =>
            hasMentions && (
              <Confirmation
                label={t("privacy.eraseNameNow")}
                action={erase}
                onCancel={() => setOpen(false)}
                onConfirm={() => void confirm(keptIds)}
              >
                {t("privacy.eraseNameWords")}
              </Confirmation>
            )
          }
        </NameErasure>
      )}
    </>
  );
}

interface PersonProps extends Omit<PeopleProps, "onChanged"> {
  readonly person: Participant;
  readonly place: string;
  /** Gets the corrected name, so that the person stays in the list. */
  readonly onChanged: (name: string | null) => void;
}

function Person({ conferenceId, person, place, onShowTexts, onChanged }: PersonProps) {
  const anonymise = useAction(PersonalDataAnonymiseDocument);
  const [open, setOpen] = useState<"name" | "anonymise" | null>(null);
  const { id: participationId, displayName: name } = person;
  const done = (corrected: string | null): void => {
    setOpen(null);
    announceNow(t(corrected === null ? "privacy.PERSON_ANONYMISED" : "privacy.NAME_CORRECTED"));
    onChanged(corrected);
  };
  const confirm = async (keptMentionIds: string[]): Promise<void> => {
    if ((await anonymise.run({ input: { participationId, keptMentionIds } }))?.kind !== "done") return;
    done(null);
    // The person leaves the list, and the texts that still have the name must not.
    onShowTexts({ words: name, isErasedName: true });
  };
  return (
    <li aria-label={name}>
      <span>
        <bdi>{name}</bdi> <span className="quiet">{place}</span>
      </span>
      <span className="row-of-buttons">
        <button
          type="button"
          className="button is-small"
          aria-expanded={open === "name"}
          onClick={() => setOpen("name")}
        >
          {t("privacy.correct")}
        </button>
        <button type="button" className="button is-small" onClick={() => onShowTexts({ author: person })}>
          {t("privacy.showTexts")}
        </button>
        <button
          type="button"
          className="button is-small"
          aria-expanded={open === "anonymise"}
          onClick={() => setOpen("anonymise")}
        >
          {t("privacy.anonymise")}
        </button>
      </span>
      {open === "name" && <NameForm person={person} onCancel={() => setOpen(null)} onDone={done} />}
      {open === "anonymise" && (
        <NameErasure
          conferenceId={conferenceId}
          name={name}
          participationId={participationId}
          onTextErased={() => onChanged(null)}
        >
          {(keptIds) => (
            <Confirmation
              label={t("privacy.anonymiseNow")}
              action={anonymise}
              onCancel={() => setOpen(null)}
              onConfirm={() => void confirm(keptIds)}
            >
              {t("privacy.anonymiseWords")}
            </Confirmation>
          )}
        </NameErasure>
      )}
    </li>
  );
}

interface NameFormProps {
  readonly person: Participant;
  readonly onCancel: () => void;
  readonly onDone: (name: string) => void;
}

function NameForm({ person, onCancel, onDone }: NameFormProps) {
  const correct = useAction(PersonalDataCorrectNameDocument);
  const [name, setName] = useState(person.displayName);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const outcome = await correct.run({ input: { participationId: person.id, name } });
    if (outcome?.kind === "done") onDone(outcome.success.participation.displayName);
  };
  return (
    <form className="desk-form is-row" onSubmit={(event) => void submit(event)}>
      <label>
        {t("privacy.rightName")}
        <LimitedInput value={name} limit={200} dir="auto" onChange={({ target }) => setName(target.value)} />
      </label>
      <span className="row-of-buttons">
        <button type="button" className="button" onClick={onCancel}>
          {t("page.cancel")}
        </button>
        <button type="submit" className="button is-main" disabled={correct.isBusy || name.trim() === ""}>
          {t("privacy.saveName")}
        </button>
      </span>
      <Problem message={correct.problem} />
    </form>
  );
}
