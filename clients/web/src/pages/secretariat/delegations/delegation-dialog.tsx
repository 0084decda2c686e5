import { useState } from "react";
import {
  SecretariatAppointCredentialsOfficerDocument,
  SecretariatDecideCredentialsDocument,
  SecretariatCredentialDecisionsDocument,
  SecretariatRestoreVotingRightsDocument,
  SecretariatSuspendVotingRightsDocument,
} from "../../../api/generated/secretariat.js";
import type { CredentialsRuling, DelegateFunction } from "../../../api/generated/types.js";
import { useTimes } from "../../../parts/app-context.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { LimitedInput, LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { nameOf } from "../../../parts/names.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { People } from "./people.js";
import type { Conference, Delegation } from "../parts/types.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";

interface DelegationDialogProps {
  readonly delegation: Delegation;
  readonly conference: Conference;
  readonly onClose: () => void;
  readonly onChanged: () => void;
}

const RULINGS: readonly CredentialsRuling[] = ["ACCEPTED", "PROVISIONAL", "REJECTED"];

/** One delegation: its members, its credentials and its right to vote. Decisions need a reason. */
export function DelegationDialog({ delegation, conference, onClose, onChanged }: DelegationDialogProps) {
  const me = conference.myParticipation;
  return (
    <Dialog
      wide
      title={nameOf(delegation)}
      onClose={onClose}
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.close")}
        </button>
      }
    >
      <People delegation={delegation} isSecretariat={me?.isSecretariat ?? false} onChanged={onChanged} />
      {conference.requiresCredentials && (
        <section className="desk-part" aria-labelledby="credentials">
          <h3 id="credentials">
            {t("people.credentials")}{" "}
            <span className="state-mark" data-credentials={delegation.credentials}>
              {enumLabel("standing", delegation.credentials)}
            </span>
          </h3>
          {me?.isCredentialsOfficer ? <Ruling delegation={delegation} /> : <BecomeOfficer participationId={me!.id} />}
          <Records conferenceId={conference.id} delegation={delegation} />
        </section>
      )}
      {delegation.kind === "MEMBER" && (me?.isSecretariat || me?.isCredentialsOfficer) && (
        <VotingRight delegation={delegation} mayCast={conference.ruleSet.mayCast} />
      )}
    </Dialog>
  );
}

/** A small conference has no credentials officer unless the secretariat appoints itself. */
function BecomeOfficer({ participationId }: { readonly participationId: string }) {
  const appoint = useAction(SecretariatAppointCredentialsOfficerDocument);
  const run = (): void => void appoint.run({ input: { participationId } });
  return (
    <>
      <p className="quiet">{t("people.notOfficer")}</p>
      <p>
        <button type="button" className="button" disabled={appoint.isBusy} onClick={run}>
          {t("people.becomeOfficer")}
        </button>
      </p>
      <Problem message={appoint.problem} />
    </>
  );
}

function Ruling({ delegation }: { readonly delegation: Delegation }) {
  const decide = useAction(SecretariatDecideCredentialsDocument);
  const { text: reason, write, remove } = useDraft(`credentials ${delegation.id}`);
  const run = async (decision: CredentialsRuling): Promise<void> => {
    const outcome = await decide.run({
      input: {
        delegationId: delegation.id,
        decision,
        reason: reason.trim(),
        expectedCredentials: delegation.credentials,
      },
    });
    if (outcome?.kind === "done") remove();
  };
  return (
    <div className="desk-form">
      <label>
        {t("people.reason")}
        <LimitedTextarea
          rows={2}
          limit={1000}
          dir="auto"
          value={reason}
          onChange={({ target }) => write(target.value)}
        />
      </label>
      <p className="desk-buttons">
        {RULINGS.map((one) => (
          <button
            key={one}
            type="button"
            className={one === "REJECTED" ? "button is-grave" : "button"}
            disabled={decide.isBusy || reason.trim() === "" || delegation.credentials === one}
            onClick={() => void run(one)}
          >
            {t(`ruling.${one}`)}
          </button>
        ))}
      </p>
      <Problem message={decide.problem} />
    </div>
  );
}

interface VotingRightProps {
  readonly delegation: Delegation;
  /** The functions whose holders may vote for their delegation. */
  readonly mayCast: readonly DelegateFunction[];
}

function VotingRight({ delegation, mayCast }: VotingRightProps) {
  const suspend = useAction(SecretariatSuspendVotingRightsDocument);
  const restore = useAction(SecretariatRestoreVotingRightsDocument);
  const { text: reason, write, remove } = useDraft(`voting right ${delegation.id}`);
  const action = delegation.votingSuspended ? restore : suspend;
  const run = async (): Promise<void> => {
    const outcome = await action.run({ input: { delegationId: delegation.id, reason: reason.trim() } });
    if (outcome?.kind === "done") remove();
  };
  return (
    <section className="desk-part" aria-labelledby="voting">
      <h3 id="voting">{t("people.votingRight")}</h3>
      <p>
        {t(
          delegation.votingSuspended ? "people.suspended" : delegation.mayVote ? "people.mayVote" : "people.mayNotVote",
        )}
      </p>
      <p className="quiet">
        {t("rule.mayCast", { functions: list(mayCast.map((one) => enumLabel("function", one))) })}
      </p>
      <div className="desk-form">
        <label>
          {t("people.reason")}
          <LimitedInput value={reason} limit={1000} dir="auto" onChange={({ target }) => write(target.value)} />
        </label>
        <button
          type="button"
          className={delegation.votingSuspended ? "button" : "button is-grave"}
          disabled={action.isBusy || reason.trim() === ""}
          onClick={() => void run()}
        >
          {t(delegation.votingSuspended ? "people.restore" : "people.suspend")}
        </button>
        <Problem message={action.problem} />
      </div>
    </section>
  );
}

interface RecordsProps {
  readonly conferenceId: string;
  readonly delegation: Delegation;
}

/** The decisions on the credentials of the delegation. They are queried again when the credentials change. */
function Records({ conferenceId, delegation }: RecordsProps) {
  const times = useTimes();
  const [{ data }] = useQuery({
    query: SecretariatCredentialDecisionsDocument,
    variables: { id: conferenceId },
    requestPolicy: "network-only",
    context: useRecordsOf(delegation.credentials),
  });
  const decisions = data?.conference?.delegations.find(({ id }) => id === delegation.id)?.credentialDecisions ?? [];
  if (decisions.length === 0) return null;
  return (
    <ol className="records">
      {decisions.map(({ id, at, decision, reason, decidedBy }) => (
        <li key={id}>
          {times.moment(at)} · {enumLabel("standing", decision)} · <bdi>{decidedBy.displayName}</bdi>:{" "}
          <bdi>{reason}</bdi>
        </li>
      ))}
    </ol>
  );
}

/** Returns a new context object after each change, which makes urql repeat the query. */
function useRecordsOf(credentials: string): { readonly requestPolicy: "network-only" } {
  const [kept, keep] = useState({ credentials, context: { requestPolicy: "network-only" as const } });
  if (kept.credentials !== credentials) {
    const next = { credentials, context: { requestPolicy: "network-only" as const } };
    keep(next);
    return next.context;
  }
  return kept.context;
}
