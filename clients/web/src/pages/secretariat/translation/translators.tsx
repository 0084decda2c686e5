import "./translators.css";
import { type FormEvent, useRef, useState } from "react";
import { Link } from "wouter";
import {
  SecretariatAddTranslatorDocument,
  SecretariatAssignTranslatorDocument,
} from "../../../api/generated/translation-desk.js";
import type { SecretariatTranslationQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import { useSend } from "../../../parts/forms/use-send.js";

export type Conference = NonNullable<SecretariatTranslationQuery["conference"]>;
type Person = NonNullable<Conference["staff"]>[number];

export function Translators({
  conference,
  onAdded,
}: {
  readonly conference: Conference;
  readonly onAdded: () => void;
}) {
  // Somebody whose last round table is unticked stays on the page, so that the slip can be put right.
  const { current: known } = useRef(new Map<string, Person>());
  for (const [id, person] of known) known.set(id, { ...person, translatedRoundTableIds: [] });
  for (const person of conference.staff ?? []) if (person.translatedRoundTableIds?.length) known.set(person.id, person);
  return (
    <section className="panel desk-part" aria-labelledby="translators">
      <h2 id="translators">{t("translators.title")}</h2>
      <p className="quiet">{t("translators.rights")}</p>
      {[...known.values()].map((person) => (
        <Translator key={person.id} conference={conference} person={person} onChanged={onAdded} />
      ))}
      {conference.roundTables.length > 0 && <NewTranslator conference={conference} onAdded={onAdded} />}
    </section>
  );
}

function Translator({
  conference,
  person,
  onChanged,
}: {
  conference: Conference;
  person: Person;
  onChanged: () => void;
}) {
  const send = useSend();
  const [problem, setProblem] = useState<string | null>(null);
  const assign = async (roundTableId: string, isAssigned: boolean): Promise<void> => {
    const outcome = await send(SecretariatAssignTranslatorDocument, {
      input: { roundTableId, participationId: person.id, isAssigned },
    });
    setProblem(outcome.kind === "done" ? null : outcome.message);
    onChanged();
  };
  return (
    <div>
      <Ticks
        legend={person.displayName}
        conference={conference}
        ticked={person.translatedRoundTableIds ?? []}
        onChange={(id, is) => void assign(id, is)}
      />
      {!person.hasAccessCode && (
        <p className="small">
          {t("translators.noCode")}{" "}
          <Link href={`/conference/${conference.id}/badges?search=${encodeURIComponent(person.displayName)}`}>
            {t("translators.badge")}
          </Link>
        </p>
      )}
      <Problem message={problem} />
    </div>
  );
}

function NewTranslator({ conference, onAdded }: { readonly conference: Conference; readonly onAdded: () => void }) {
  const add = useAction(SecretariatAddTranslatorDocument);
  const all = conference.roundTables.map(({ id }) => id);
  const [isOpen, setOpen] = useState(false);
  const [name, setName] = useState("");
  const [ids, setIds] = useState(all.length === 1 ? all : []);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const input = { conferenceId: conference.id, name, translatedRoundTableIds: ids, idempotencyKey: add.key() };
    if ((await add.run({ input }))?.kind !== "done") return;
    setName("");
    setOpen(false);
    onAdded();
  };
  if (!isOpen)
    return (
      <p>
        <button type="button" className="button" onClick={() => setOpen(true)}>
          {t("translators.add")} …
        </button>
      </p>
    );
  return (
    <form className="desk-part" onSubmit={(event) => void submit(event)}>
      <label>
        {t("translators.name")}
        <LimitedInput
          limit={200}
          dir="auto"
          required
          autoFocus
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      </label>
      <Ticks
        legend={t("translators.where")}
        conference={conference}
        ticked={ids}
        onChange={(id, is) => setIds(is ? [...ids, id] : ids.filter((one) => one !== id))}
      />
      <Problem message={add.problem} />
      <p className="row-of-buttons">
        <button type="button" className="button" onClick={() => setOpen(false)}>
          {t("page.cancel")}
        </button>
        <button type="submit" className="button is-main" disabled={add.isBusy || ids.length === 0}>
          {t("translators.add")}
        </button>
      </p>
    </form>
  );
}

interface TicksProps {
  readonly legend: string;
  readonly conference: Conference;
  readonly ticked: readonly string[];
  readonly onChange: (roundTableId: string, isTicked: boolean) => void;
}

function Ticks({ legend, conference, ticked, onChange }: TicksProps) {
  return (
    <fieldset className="translators-tables">
      <legend>
        <bdi>{legend}</bdi>
      </legend>
      {conference.roundTables.map(({ id, title }) => (
        <label key={id} className="tick">
          <input
            type="checkbox"
            checked={ticked.includes(id)}
            onChange={({ target }) => onChange(id, target.checked)}
          />
          <bdi>{title}</bdi>
        </label>
      ))}
    </fieldset>
  );
}
