import { FacilitatorCallNextDelegationDocument } from "../../../api/generated/facilitator-actions.js";
import { Absent } from "../../../parts/round-table/absent.js";
import { useAction } from "../../../parts/forms/action.js";
import { nameOf } from "../../../parts/names.js";
import { t } from "../../../messages/messages.js";
import type { Ballot } from "../../../features/chair/types.js";
import { type Seat, useRoundTable } from "../../../features/chair/round-table-context.js";
import { Problem } from "../../../parts/problem.js";

/**
 * The delegation that is being called, the next one, and those without a vote. `lastCall` prevents two chairs who press
 * the button at the same time from calling two delegations.
 */
export function RollCallPanel({ ballot }: { readonly ballot: Ballot }) {
  const { seats, mayPreside } = useRoundTable();
  const call = useAction(FacilitatorCallNextDelegationDocument);
  const last = ballot.calledDelegations.at(-1);
  const called = last && seats.get(last.delegation.id);
  const { next, unmarked, withoutVote } = rollCallState(ballot, seats);
  const run = (delegationId: string): void =>
    void call.run({ input: { ballotId: ballot.id, lastCall: last?.number ?? 0, delegationId } });
  return (
    <div className="roll-call">
      <p className="roll-call-now" aria-live="polite">
        {called ? t("rollCall.called", { name: nameOf(called.delegation) }) : t("rollCall.nobody")}{" "}
        <Absent isPresent={called?.isPresent} />
      </p>
      {!next && unmarked === 0 && <p>{t("rollCall.done")}</p>}
      {called?.isPresent === false && <p className="quiet">{t("rollCall.notCheckedIn")}</p>}
      <details>
        <summary>{t("rollCall.withoutVote", { count: withoutVote.length })}</summary>
        <ul className="queue">
          {withoutVote.map(({ delegation, isPresent }) => (
            <li key={delegation.id}>
              <bdi>{nameOf(delegation)}</bdi> <Absent isPresent={isPresent} />
              {mayPreside && (
                <button
                  type="button"
                  className="button is-small is-plain"
                  disabled={call.isBusy}
                  aria-label={t("rollCall.next", { name: nameOf(delegation) })}
                  onClick={() => run(delegation.id)}
                >
                  {t("speakers.call")}
                </button>
              )}
            </li>
          ))}
        </ul>
      </details>
      <Problem message={call.problem} />
    </div>
  );
}

interface RollCallState {
  /** The delegation that the server will call next; undefined if nobody is left who is present. */
  readonly next: Seat | undefined;
  /** The number of absent delegations that the roll call has not reached yet, if nobody else is left. */
  readonly unmarked: number;
  /** Delegations that were called or passed over and have not voted. */
  readonly withoutVote: readonly Seat[];
}

/** Follows the same rules as the server: all delegations once, then those without a vote a second time. */
export function rollCallState(ballot: Ballot, seats: ReadonlyMap<string, Seat>): RollCallState {
  const spoken = ballot.readIns?.filter(({ confirmedAt, rejectedAt }) => !confirmedAt && !rejectedAt) ?? [];
  const silent = ballot.eligibleDelegations
    .filter(({ hasVoted, delegation }) => !hasVoted && !spoken.some((one) => one.delegation.id === delegation.id))
    .toSorted((one, other) => (one.callOrder ?? 0) - (other.callOrder ?? 0))
    .flatMap(({ delegation, absentAt }) => {
      const seat = seats.get(delegation.id);
      const calls = ballot.calledDelegations.filter((call) => call.delegation.id === delegation.id).length;
      return seat ? [{ seat, reached: calls + (absentAt ? 1 : 0) }] : [];
    });
  const firstRound = silent.filter(({ reached }) => reached === 0);
  const next = [...firstRound, ...silent.filter(({ reached }) => reached === 1)].find(({ seat }) => seat.isPresent);
  const lastId = ballot.calledDelegations.at(-1)?.delegation.id;
  return {
    next: next?.seat,
    unmarked: next ? 0 : firstRound.length,
    withoutVote: silent.flatMap(({ seat, reached }) => (reached > 0 && seat.delegation.id !== lastId ? [seat] : [])),
  };
}
