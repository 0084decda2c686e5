import { useState } from "react";
import { Link } from "wouter";
import { SecretariatDelegationsDocument } from "../../../api/generated/secretariat.js";
import { AcceptCredentialsDocument } from "../../../api/generated/set-up.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf, sortByName } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import type { Conference, Delegation } from "../parts/types.js";

interface AcceptCredentialsDialogProps {
  readonly conference: Conference;
  readonly onClose: () => void;
}

/** Accepts all credentials that await a decision, except those that the user leaves out. */
export function AcceptCredentialsDialog({ conference, onClose }: AcceptCredentialsDialogProps) {
  const [{ data, error }, refetch] = useQuery({
    query: SecretariatDelegationsDocument,
    variables: { id: conference.id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const accept = useAction(AcceptCredentialsDocument);
  const [reason, setReason] = useState(t("accept.usualReason"));
  const [leftOut, setLeftOut] = useState<ReadonlySet<string>>(new Set());
  const all = sortByName(data?.conference?.delegations ?? [], (one) => one);
  const pending = all.filter(({ credentials }) => credentials === "PENDING");
  const isOwn = (one: Delegation): boolean =>
    peopleOf(one).some(({ participation }) => participation.id === conference.myParticipation?.id);
  const ready = pending.filter((one) => hasHead(one) && !isOwn(one));
  const delegationIds = ready.map(({ id }) => id).filter((id) => !leftOut.has(id));
  const run = async (): Promise<void> => {
    const outcome = await accept.run({ input: { delegationIds, reason: reason.trim() } });
    if (outcome?.kind === "done") onClose();
    else refetch({ requestPolicy: "network-only" });
  };
  const isDisabled = accept.isBusy || delegationIds.length === 0 || reason.trim() === "";
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.cancel")}
      </button>
      <button type="button" className="button is-main" disabled={isDisabled} onClick={() => void run()}>
        {t("accept.send", { count: delegationIds.length })}
      </button>
    </>
  );
  return (
    <Dialog wide title={t("task.accept")} onClose={onClose} actions={actions}>
      {!data && <Loading error={error} retry={refetch} />}
      <label className="desk-form">
        {t("people.reason")}
        <LimitedInput value={reason} limit={1000} dir="auto" onChange={({ target }) => setReason(target.value)} />
      </label>
      <Choice delegations={ready} leftOut={leftOut} onChange={setLeftOut} />
      <WithoutHead conference={conference} delegations={pending.filter((one) => !hasHead(one))} onLeave={onClose} />
      {pending.some(isOwn) && <p className="quiet">{t("accept.own")}</p>}
      <Problem message={accept.problem} />
    </Dialog>
  );
}

const peopleOf = ({ delegates }: Delegation): Delegation["delegates"] =>
  delegates.filter(({ withdrawnAt }) => withdrawnAt === null);

const hasHead = (delegation: Delegation): boolean => peopleOf(delegation).some((one) => one.function === "HEAD");

interface ChoiceProps {
  readonly delegations: readonly Delegation[];
  readonly leftOut: ReadonlySet<string>;
  readonly onChange: (leftOut: ReadonlySet<string>) => void;
}

function Choice({ delegations, leftOut, onChange }: ChoiceProps) {
  if (delegations.length === 0) return null;
  const toggle = (id: string): void => {
    const next = new Set(leftOut);
    if (!next.delete(id)) next.add(id);
    onChange(next);
  };
  const isAll = delegations.every(({ id }) => !leftOut.has(id));
  return (
    <>
      <label className="radio">
        <input
          type="checkbox"
          checked={isAll}
          onChange={() => onChange(new Set(isAll ? delegations.map(({ id }) => id) : []))}
        />
        <strong>{t("accept.all")}</strong>
      </label>
      <ul className="absent-names">
        {delegations.map((one) => (
          <li key={one.id}>
            <label className="radio">
              <input type="checkbox" checked={!leftOut.has(one.id)} onChange={() => toggle(one.id)} />
              <bdi>{nameOf(one)}</bdi>
            </label>
          </li>
        ))}
      </ul>
    </>
  );
}

interface WithoutHeadProps {
  readonly conference: Conference;
  readonly delegations: readonly Delegation[];
  readonly onLeave: () => void;
}

function WithoutHead({ conference, delegations, onLeave }: WithoutHeadProps) {
  if (delegations.length === 0) return null;
  const names = list(delegations.slice(0, 10).map(nameOf));
  return (
    <p className="notice is-warning">
      <span>
        {t("accept.withoutHead", { count: delegations.length, names })}{" "}
        {conference.myParticipation?.isSecretariat && (
          <Link href={`/conference/${conference.id}/list`} onClick={onLeave}>
            {t("desk.list")}
          </Link>
        )}
      </span>
    </p>
  );
}
