import "./identity-links.css";
import { type FormEvent, useState } from "react";
import {
  SecretariatLinkIdentitiesDocument,
  SecretariatUnlinkIdentityDocument,
} from "../../../api/generated/identity-links.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { searchable } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useDescribedPeople } from "../badges/badges.js";
import type { Participant } from "../parts/use-participants.js";
import { type Entries, type Kind, readPasted, withWrongEntry } from "./entries.js";

/** Maximum number of links in one request. Further entries stay in the list for the next one. */
const MAX_LINKS = 500;

/** The secretariat decides who can use single sign-on: it types or pastes addresses, checks them and saves them together. */
export function IdentityLinks({ id }: { readonly id: string }) {
  const { described, error, reload } = useDescribedPeople(id);
  const link = useAction(SecretariatLinkIdentitiesDocument);
  const [kind, setKind] = useState<Kind>("email");
  const [search, setSearch] = useState("");
  const [wrong, setWrong] = useState<readonly string[]>([]);
  const draft = useDraft(`identity links ${id} ${kind}`, "{}");
  if (!described || error) return <LoadingContent error={error} retry={reload} />;
  const entries = JSON.parse(draft.text) as Entries;
  const enter = (more: Entries): void => draft.write(JSON.stringify({ ...entries, ...more }));
  const people = described.map(({ person }) => person);
  const ready = people.filter((one) => !one.identityLink && entries[one.id]?.trim()).slice(0, MAX_LINKS);
  const shown = described.filter(({ person: { displayName, identityLink }, lines }) =>
    searchable([displayName, identityLink?.email, identityLink?.subject, ...lines].join(" ")).includes(
      searchable(search),
    ),
  );
  const save = async (): Promise<void> => {
    const names = withWrongEntry(people, entries, kind).map(({ displayName }) => displayName);
    setWrong(names);
    if (names.length > 0) return;
    const links = ready.map((one) => ({ participationId: one.id, [kind]: entries[one.id] }));
    if ((await link.run({ input: { links } }))?.kind !== "done") return;
    enter(Object.fromEntries(ready.map((one) => [one.id, ""])));
    reload();
  };
  return (
    <>
      <h1>{t("badge.singleSignOn")}</h1>
      <p>{t("links.words")}</p>
      <fieldset className="choices">
        <legend>{t("links.kind")}</legend>
        {(["email", "subject"] as const).map((one) => (
          <label key={one} className="radio">
            <input type="radio" name="kind" checked={kind === one} onChange={() => setKind(one)} />
            {t(`sso.${one}`)}
          </label>
        ))}
      </fieldset>
      <PasteForm people={people} kind={kind} isBusy={link.isBusy} onEnter={enter} />
      <label className="search">
        {t("people.search")}
        <input type="search" value={search} onChange={({ target }) => setSearch(target.value)} dir="auto" />
      </label>
      <p className="desk-buttons">
        <button
          type="button"
          className="button is-main"
          disabled={link.isBusy || ready.length === 0}
          onClick={() => void save()}
        >
          {t("links.save", { count: ready.length })}
        </button>
        <span className="quiet" role="status">
          {t("links.count", { linked: people.filter((one) => one.identityLink).length, all: people.length })}
        </span>
      </p>
      <Problem message={wrong.length > 0 ? t("links.wrong", { names: list(wrong) }) : link.problem} />
      <ul className="sheet identity-links">
        {shown.map(({ person, lines }) => (
          <li key={person.id}>
            <div>
              <bdi>{person.displayName}</bdi>
              <p className="quiet">
                <bdi>{lines.join(" · ")}</bdi>
              </p>
            </div>
            {person.identityLink ? (
              <SavedLink person={person} onUnlinked={reload} />
            ) : (
              <LimitedInput
                aria-label={`${t(`sso.${kind}`)}: ${person.displayName}`}
                value={entries[person.id] ?? ""}
                onChange={({ target }) => enter({ [person.id]: target.value })}
                readOnly={link.isBusy}
                limit={255}
                dir="ltr"
                autoComplete="off"
                autoCapitalize="none"
                spellCheck={false}
              />
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

interface PasteFormProps {
  readonly people: readonly Participant[];
  readonly kind: Kind;
  readonly isBusy: boolean;
  readonly onEnter: (entries: Entries) => void;
}

function PasteForm({ people, kind, isBusy, onEnter }: PasteFormProps) {
  const { text, write } = useDraft("pasted identities");
  const [hasLeft, setHasLeft] = useState(false);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const { entries, left } = readPasted(text, people, kind);
    onEnter(entries);
    write(left.join("\n"));
    setHasLeft(left.length > 0);
  };
  return (
    <form className="desk-form" onSubmit={submit}>
      <label>
        {t("links.paste")}
        <textarea rows={3} dir="auto" spellCheck={false} value={text} onChange={({ target }) => write(target.value)} />
      </label>
      <Problem message={hasLeft && text !== "" ? t("links.left") : null} />
      <button type="submit" className="button" disabled={isBusy}>
        {t("links.fill")}
      </button>
    </form>
  );
}

function SavedLink({ person, onUnlinked }: { readonly person: Participant; readonly onUnlinked: () => void }) {
  const unlink = useAction(SecretariatUnlinkIdentityDocument);
  const [isAsking, setAsking] = useState(false);
  const { email, subject } = person.identityLink!;
  const confirm = async (): Promise<void> => {
    if ((await unlink.run({ input: { participationId: person.id } }))?.kind === "done") onUnlinked();
  };
  return (
    <>
      <p className="desk-buttons">
        <bdi>{email ?? subject}</bdi>
        {subject === null && <span className="state-mark">{t("links.unused")}</span>}
        <button type="button" className="button is-small" aria-expanded={isAsking} onClick={() => setAsking(!isAsking)}>
          {t("links.unlink")}
          <span className="unseen"> {person.displayName}</span>
        </button>
      </p>
      {isAsking && (
        <Confirmation
          label={t("links.confirm")}
          action={unlink}
          onCancel={() => setAsking(false)}
          onConfirm={() => void confirm()}
        >
          {t("links.unlinkWords", { name: person.displayName })} {person.isSecretariat && t("links.unlinkTokens")}
        </Confirmation>
      )}
    </>
  );
}
