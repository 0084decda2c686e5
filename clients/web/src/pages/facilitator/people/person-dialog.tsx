import { useState } from "react";
import {
  PeopleChangeFunctionDocument,
  PeopleCorrectNameDocument,
  PeopleMakeHeadDocument,
} from "../../../api/generated/people.js";
import type { DelegateFunction } from "../../../api/generated/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, type Outcome } from "../../../parts/forms/action.js";
import { FUNCTIONS } from "../../../parts/delegate-functions.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { PersonChoice, type SeatProps } from "./seat-dialogs.js";

type Person = SeatProps["people"][number];

/** Corrects the name or the function of somebody in a delegation. */
export function PersonDialog({ people, onClose }: SeatProps & Closable) {
  const [person, setPerson] = useState(people[0]!);
  const [name, setName] = useState(person.participation.displayName);
  const [chosen, choose] = useState(person.function);
  const { save, ...action } = useSaving();
  const head = people.find((delegate) => delegate.function === "HEAD");
  const show = (other: Person): void => {
    setPerson(other);
    setName(other.participation.displayName);
    choose(other.function);
  };
  return (
    <FormDialog
      title={t("mend.personTitle")}
      label={t("structure.save")}
      action={action}
      onSend={() => save(person, name.trim(), chosen)}
      onClose={onClose}
    >
      {people.length > 1 && <PersonChoice people={people} chosenId={person.id} onChoose={show} />}
      <label>
        {t("people.name")}
        <LimitedInput limit={200} required dir="auto" value={name} onChange={({ target }) => setName(target.value)} />
      </label>
      <label>
        {t("people.function")}
        <select
          value={chosen}
          disabled={person === head}
          onChange={({ target }) => choose(target.value as DelegateFunction)}
        >
          {FUNCTIONS.map((value) => (
            <option key={value} value={value}>
              {enumLabel("function", value)}
            </option>
          ))}
        </select>
      </label>
      <p className="small quiet">
        {person === head
          ? t("mend.staysHead")
          : head && chosen === "HEAD"
            ? t("mend.replacesHead", { name: head.participation.displayName })
            : t("joining.functions")}
      </p>
    </FormDialog>
  );
}

interface Saving {
  /** Sends what differs. Each step can be repeated, so a retry after a refusal is safe. */
  readonly save: (person: Person, name: string, to: DelegateFunction) => Promise<{ readonly kind: string } | null>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

function useSaving(): Saving {
  const { send, report } = useAct();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const sendChanges = async (person: Person, name: string, to: DelegateFunction): Promise<Outcome<unknown> | null> => {
    const { id: participationId, displayName } = person.participation;
    const renamed =
      name === displayName ? null : await send(PeopleCorrectNameDocument, { input: { participationId, name } });
    if (to === person.function || (renamed && renamed.kind !== "done")) return renamed;
    return to === "HEAD"
      ? send(PeopleMakeHeadDocument, { input: { toDelegateId: person.id } })
      : send(PeopleChangeFunctionDocument, { input: { delegateId: person.id, function: to } });
  };
  const save: Saving["save"] = async (person, name, to) => {
    if (isBusy) return null;
    setBusy(true);
    const outcome = await sendChanges(person, name, to);
    setBusy(false);
    setProblem(outcome && outcome.kind !== "done" ? outcome.message : null);
    if (outcome?.kind === "done") report(t("mend.personSaved", { name, function: enumLabel("function", to) }), null);
    return outcome ?? { kind: "done" };
  };
  return { save, isBusy, problem };
}
