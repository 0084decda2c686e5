import { type FormEvent, useEffect, useRef, useState } from "react";
import { FacilitatorEligibleDelegatesDocument } from "../../../api/generated/facilitator.js";
import {
  FacilitatorConfirmReadInDocument,
  FacilitatorProposeReadInDocument,
  FacilitatorRejectReadInDocument,
} from "../../../api/generated/facilitator-actions.js";
import type { VoteChoice } from "../../../api/generated/types.js";
import { CHOICES } from "../../../parts/ballot/tally-bars.js";
import { enumLabel, idempotencyKey, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Select } from "../../../parts/forms/select.js";
import { nameOf } from "../../../parts/names.js";
import { t } from "../../../messages/messages.js";
import type { Ballot } from "../../../features/chair/types.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { AddSecondPerson } from "./second-person.js";

/**
 * Returns the spoken votes that a second person has neither confirmed nor rejected. A confirmed one arrives as the vote of
 * the delegation.
 */
export function pendingReadIns({ readIns, eligibleDelegations }: Ballot): readonly ReadIn[] {
  const voted = new Set(eligibleDelegations.filter((one) => one.hasVoted).map(({ delegation }) => delegation.id));
  return (readIns ?? []).filter(
    ({ confirmedAt, rejectedAt, delegation }) => !confirmedAt && !rejectedAt && !voted.has(delegation.id),
  );
}

/**
 * Votes that were spoken in the hall because a device failed. One person enters the vote and a second person confirms
 * it.
 */
export function ReadIns({ ballot }: { readonly ballot: Ballot }) {
  return (
    <div className="read-ins">
      {pendingReadIns(ballot).map((readIn, index) => (
        <PendingReadIn key={readIn.id} readIn={readIn} isFirst={index === 0} />
      ))}
    </div>
  );
}

type ReadIn = NonNullable<Ballot["readIns"]>[number];

function PendingReadIn({ readIn, isFirst }: { readonly readIn: ReadIn; readonly isFirst: boolean }) {
  const { seats, roundTable } = useRoundTable();
  // Another person than the one who recorded the vote must confirm it.
  const isOwn = roundTable.conference.myParticipation?.id === readIn.proposedBy.id;
  const confirm = useAction(FacilitatorConfirmReadInDocument);
  const reject = useAction(FacilitatorRejectReadInDocument);
  const seat = seats.get(readIn.delegation.id);
  const input = { readInId: readIn.id };
  const problem = confirm.problem ?? reject.problem;
  const name = seat ? nameOf(seat.delegation) : "?";
  const choice = enumLabel("choice", readIn.choice);
  const notice = useRef<HTMLDivElement>(null);
  // On the phone of the second person, it would stand below the counts and out of sight.
  useEffect(() => {
    if (!isOwn && isFirst) notice.current?.scrollIntoView({ block: "nearest" });
  }, [isOwn, isFirst]);
  return (
    <div className="notice is-warning" ref={notice}>
      <p>
        {isOwn
          ? t("readIn.own", { name, choice })
          : t("readIn.waiting", { name, choice, by: readIn.proposedBy.displayName })}
      </p>
      <p className="row-of-buttons">
        {!isOwn && (
          <button
            type="button"
            className="button is-small"
            disabled={confirm.isBusy}
            onClick={() => void confirm.run({ input })}
          >
            {t("readIn.confirm")}
          </button>
        )}
        <button
          type="button"
          className="button is-small"
          disabled={reject.isBusy}
          onClick={() => void reject.run({ input })}
        >
          {t(isOwn ? "readIn.remove" : "readIn.reject")}
        </button>
        {isOwn && <AddSecondPerson />}
      </p>
      <Problem message={problem} />
    </div>
  );
}

export function ReadInDialog(props: {
  readonly ballot: Ballot;
  /** The delegation that is chosen first. */
  readonly delegationId?: string;
  readonly onClose: () => void;
}) {
  const { ballot, onClose } = props;
  const { seats } = useRoundTable();
  const propose = useAction(FacilitatorProposeReadInDocument);
  const [{ data }] = useQuery({
    query: FacilitatorEligibleDelegatesDocument,
    variables: { id: ballot.id },
    requestPolicy: "network-only",
  });
  const [delegationId, setDelegation] = useState(props.delegationId ?? "");
  const [chosenDelegate, setDelegate] = useState("");
  const [choice, setChoice] = useState<VoteChoice | null>(null);
  const [key] = useState(idempotencyKey);
  const voters = new Map(data?.ballot?.eligibleDelegations.map((one) => [one.delegation.id, one]));
  const missing = [...seats.values()].filter(({ delegation }) => voters.get(delegation.id)?.hasVoted === false);
  const people = (voters.get(delegationId)?.delegation.delegates ?? []).filter(
    ({ withdrawnAt }) => withdrawnAt === null,
  );
  const delegateId = chosenDelegate || (people.length === 1 ? people[0]!.id : "");
  const seat = seats.get(delegationId);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (delegateId === "" || choice === null) return;
    const input = { ballotId: ballot.id, delegateId, choice, idempotencyKey: `${key} ${delegateId} ${choice}` };
    if ((await propose.run({ input }))?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("readIn.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button
            type="submit"
            form="read-in"
            className="button is-main"
            disabled={propose.isBusy || delegateId === "" || choice === null}
          >
            {t("readIn.propose")}
          </button>
        </>
      }
    >
      <form id="read-in" className="form" onSubmit={(event) => void submit(event)}>
        <p className="quiet">{t("readIn.words")}</p>
        <label>
          {t("readIn.delegation")}
          <Select
            value={delegationId}
            options={[
              { value: "", label: t("form.choose") },
              ...missing.map(({ delegation }) => ({ value: delegation.id, label: nameOf(delegation) })),
            ]}
            onChoose={(chosen) => {
              setDelegation(chosen);
              setDelegate("");
            }}
          />
        </label>
        <DelegateField key={delegationId} people={people} value={delegateId} onChoose={setDelegate} />
        {seat && !seat.isPresent && <p className="notice">{t("readIn.absent", { name: nameOf(seat.delegation) })}</p>}
        <ChoiceField choice={choice} onChoose={setChoice} />
        <Problem message={propose.problem} />
      </form>
    </Dialog>
  );
}

interface DelegateFieldProps {
  readonly people: readonly { readonly id: string; readonly participation: { readonly displayName: string } }[];
  readonly value: string;
  readonly onChoose: (delegateId: string) => void;
}

function DelegateField({ people, value, onChoose }: DelegateFieldProps) {
  const options = people.map(({ id, participation }) => ({ value: id, label: participation.displayName }));
  return (
    <label>
      {t("readIn.delegate")}
      <Select
        value={value}
        disabled={people.length === 0}
        options={[{ value: "", label: t("form.choose") }, ...options]}
        onChoose={onChoose}
      />
    </label>
  );
}

function ChoiceField({
  choice,
  onChoose,
}: {
  readonly choice: VoteChoice | null;
  readonly onChoose: (choice: VoteChoice) => void;
}) {
  return (
    <fieldset>
      <legend>{t("readIn.choice")}</legend>
      {CHOICES.map((one) => (
        <label key={one} className="radio">
          <input type="radio" name="choice" checked={choice === one} onChange={() => onChoose(one)} />
          {enumLabel("choice", one)}
        </label>
      ))}
    </fieldset>
  );
}
