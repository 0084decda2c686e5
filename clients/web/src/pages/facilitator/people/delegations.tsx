import { useMemo, useState } from "react";
import { FacilitatorAdmitToBallotDocument } from "../../../api/generated/facilitator-actions.js";
import { type RoundTable, type Seat, useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Ballot } from "../../../features/chair/types.js";
import { comma } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Mark, type MarkKind } from "../../../parts/ballot/mark.js";
import { turnoutOf, turnoutSentence } from "../../../parts/ballot/turnout.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { useBallot } from "../ballot/ballot-panel.js";
import { ReadInDialog } from "../ballot/read-ins.js";
import { Attendance } from "./attendance.js";

/** One delegation in the list. */
interface Row {
  readonly id: string;
  readonly name: string;
  readonly mark: MarkKind;
  readonly isPresent: boolean;
  readonly isEligible: boolean;
  /** Whether the ballot waits for its vote. */
  readonly isAwaited: boolean;
  /** Whether it came after the opening and could be admitted. */
  readonly isLate: boolean;
  readonly isCalled: boolean;
  readonly note: string | undefined;
  /** Whether the chair can record a spoken vote of it. */
  readonly mayBeRecorded: boolean;
}

/** The delegations by name, with their votes while a ballot is open, and otherwise their presence. */
export function Delegations({ roundTable }: { readonly roundTable: RoundTable }) {
  const { liveBallotId } = useRoundTable();
  const ballot = useBallot(liveBallotId);
  const rows = useMemo(() => rowsOf(roundTable, ballot), [roundTable, ballot]);
  return (
    <section className="delegations" data-part="delegations" aria-labelledby="delegations-title">
      {ballot && ballot.mode !== "CONSENSUS" ? <Voters ballot={ballot} rows={rows} /> : <Attendance />}
    </section>
  );
}

function rowsOf({ seats }: RoundTable, ballot: Ballot | null): Row[] {
  const eligible = new Map(ballot?.eligibleDelegations.map((entry) => [entry.delegation.id, entry]));
  const called =
    ballot?.mode === "ROLL_CALL" && ballot.state === "OPEN"
      ? ballot.calledDelegations.at(-1)?.delegation.id
      : undefined;
  const objected = new Set(ballot?.objections.map(({ delegation }) => delegation.id));
  const takesVotes = ballot?.state === "OPEN" || ballot?.state === "LOCKING";
  const isByName = ballot?.mode === "RECORDED" || ballot?.mode === "ROLL_CALL";
  return seats.map(({ delegation, isPresent }) => {
    const entry = eligible.get(delegation.id);
    return {
      id: delegation.id,
      name: nameOf(delegation),
      mark: objected.has(delegation.id) ? "AGAINST" : (entry?.vote?.choice ?? (entry?.hasVoted ? "voted" : "none")),
      isPresent,
      isEligible: entry !== undefined,
      isAwaited: entry?.hasVoted === false && isPresent,
      isLate: takesVotes && !entry && isPresent && delegation.mayVote && ballot.ruleSet.allowsLateAdmission,
      isCalled: delegation.id === called,
      note: noteFor(delegation, ballot, entry !== undefined),
      mayBeRecorded: takesVotes && isByName && entry?.hasVoted === false,
    };
  });
}

/** Returns why a delegation cannot vote, or undefined if it can. */
function noteFor(delegation: Seat["delegation"], ballot: Ballot | null, isEligible: boolean): string | undefined {
  if (delegation.kind === "OBSERVER") return t("seat.observer");
  if (delegation.votingSuspended) return t("seat.suspended");
  if (!delegation.mayVote) return t("seat.credentials", { state: enumLabel("credentials", delegation.credentials) });
  if (ballot && !isEligible && ballot.eligibleDelegations.length > 0) return t("seat.notEligible");
  return undefined;
}

function Voters({ ballot, rows }: { readonly ballot: Ballot; readonly rows: readonly Row[] }) {
  const { mayPreside, seats } = useRoundTable();
  const admit = useAction(FacilitatorAdmitToBallotDocument);
  /**
   * The delegations without a vote when the chair asked for them; null to show all. They stay in place when they vote or
   * check in, so that no name moves under the pointer.
   */
  const [asked, setAsked] = useState<Record<"awaited" | "absent", ReadonlySet<string>> | null>(null);
  const awaited = rows.filter(({ isAwaited }) => isAwaited);
  const late = rows.filter(({ isLate }) => isLate);
  /** They may have no working device, so the chair must find them among the others without a vote. */
  const absent = rows.filter((row) => !row.isPresent && row.mayBeRecorded);
  return (
    <>
      <div className="top">
        <h2 id="delegations-title">{turnoutSentence(turnoutOf(ballot, seats.values()))}</h2>
      </div>
      {ballot.mode === "SECRET" ? (
        <p className="quiet">{t("delegations.secret")}</p>
      ) : (
        <div className="choice" role="group" aria-label={t("delegations.show")}>
          <button type="button" aria-pressed={asked === null} onClick={() => setAsked(null)}>
            {t("delegations.all", { count: rows.length })}
          </button>
          <button
            type="button"
            aria-pressed={asked !== null}
            onClick={() => setAsked({ awaited: idsOf(awaited), absent: idsOf(absent) })}
          >
            {t("delegations.awaited", { count: awaited.length })}
          </button>
        </div>
      )}
      <ul className="seats" aria-label={t("delegations.title")}>
        {rows
          .filter(({ id }) => asked?.awaited.has(id) ?? true)
          .map((row) => (
            <Voter key={row.id} row={row} ballot={ballot} />
          ))}
      </ul>
      {asked !== null && asked.absent.size > 0 && (
        <>
          <h3>{t("delegations.notHere")}</h3>
          <ul className="seats" aria-label={t("delegations.notHere")}>
            {rows
              .filter(({ id }) => asked.absent.has(id))
              .map((row) => (
                <Voter key={row.id} row={row} ballot={ballot} />
              ))}
          </ul>
        </>
      )}
      {mayPreside && late.length > 0 && (
        <>
          <h3>{t("delegations.late")}</h3>
          <ul className="late">
            {late.map(({ id, name }) => (
              <li key={id}>
                <bdi>{name}</bdi>
                <button
                  type="button"
                  className="button is-small"
                  disabled={admit.isBusy}
                  onClick={() => void admit.run({ input: { ballotId: ballot.id, delegationId: id } })}
                >
                  {t("delegations.admit")}
                </button>
              </li>
            ))}
          </ul>
          <Problem message={admit.problem} />
        </>
      )}
    </>
  );
}

const idsOf = (rows: readonly Row[]): ReadonlySet<string> => new Set(rows.map(({ id }) => id));

const MARKS = {
  FOR: "choice.FOR",
  AGAINST: "choice.AGAINST",
  ABSTAIN: "choice.ABSTAIN",
  voted: "choice.voted",
  none: "choice.none",
} as const;

function Voter({ row, ballot }: { readonly row: Row; readonly ballot: Ballot }) {
  const { id, name, mark, isPresent, isCalled, note } = row;
  const { mayPreside } = useRoundTable();
  const openDialog = useDialogs();
  const record = (): void => openDialog((close) => <ReadInDialog ballot={ballot} delegationId={id} onClose={close} />);
  const state = [t(MARKS[mark]), isPresent ? null : t("seat.absent"), note].filter(Boolean).join(comma());
  const isOut = mark === "none" && !(isPresent && row.isEligible);
  return (
    <li className="seat" data-absent={isOut || undefined} data-called={isCalled || undefined} title={note}>
      {isOut ? <i className="mark" /> : <Mark kind={mark} />}
      {mayPreside && row.mayBeRecorded ? (
        <button type="button" className="seat-name item-button" title={t("readIn.note")} onClick={record}>
          <bdi>{name}</bdi>
        </button>
      ) : (
        <bdi className="seat-name" title={name}>
          {name}
        </bdi>
      )}
      <span className="unseen">: {state}</span>
    </li>
  );
}
