import { HallVotersDocument } from "../../../api/generated/hall.js";
import type { DelegationNameFragment } from "../../../api/generated/types.js";
import { Mark } from "../../../parts/ballot/mark.js";
import { nameOf, sortByName } from "../../../parts/names.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { locale, t } from "../../../messages/messages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import type { HallBallot } from "./scene.js";

/** Up to this many delegations are shown by name. */
const MAX_NAMED = 50;

const membersOf = ({ seats }: HallRoundTable): HallRoundTable["seats"] =>
  seats.filter(({ delegation }) => delegation.kind === "MEMBER");

/** Returns whether all delegations fit on the screen by name. */
export const fitByName = (roundTable: HallRoundTable): boolean => membersOf(roundTable).length <= MAX_NAMED;

interface SeatsProps {
  readonly ballot: HallBallot;
  readonly roundTable: HallRoundTable;
}

/**
 * The delegations by name. Those that are absent or may not vote are dimmed. Marks show as much as the API tells the hall: who has
 * voted, or how.
 */
export function Seats({ ballot, roundTable }: SeatsProps) {
  const voters = votersOf(ballot);
  const places = usePlaces(ballot, roundTable);
  const isDeclared = ballot.declaredAt !== null;
  const hasMarks = isDeclared || showsWhoVoted(ballot);
  return (
    <ul className="hall-seats" data-declared={isDeclared || undefined}>
      {sortByName(places, ({ delegation }) => delegation).map(({ isPresent, delegation }) => {
        const voter = voters.get(delegation.id);
        const mark = voter?.vote?.choice ?? (voter?.hasVoted && !isDeclared ? "voted" : "none");
        const isOut = mark === "none" && !(isPresent && voter);
        return (
          <li key={delegation.id} data-absent={isOut || undefined} data-mark={mark}>
            {hasMarks && (isOut && !isDeclared ? <i className="mark" /> : <Mark kind={mark} />)}
            <bdi>{nameOf(delegation)}</bdi>
            {hasMarks && <span className="unseen"> {t(`choice.${mark}`)}</span>}
          </li>
        );
      })}
    </ul>
  );
}

interface Place {
  readonly delegation: DelegationNameFragment;
  readonly isPresent?: boolean;
}

/** Returns the members with a seat, and the voters of the ballot whose seat has ended since. */
function usePlaces({ id, eligibleDelegations }: HallBallot, roundTable: HallRoundTable): Place[] {
  const seats = membersOf(roundTable);
  const hasLeft = (voter: { readonly delegation: { readonly id: string } }): boolean =>
    !seats.some(({ delegation }) => delegation.id === voter.delegation.id);
  const pause = !eligibleDelegations.some(hasLeft);
  const [{ data }] = useQuery({ query: HallVotersDocument, variables: { id, locale: locale() }, pause });
  return [...seats, ...(data?.ballot?.eligibleDelegations.filter(hasLeft) ?? [])];
}

/** If there are too many delegations to name them all, and the API tells the hall their votes: each by its country code. */
export function VotingBoard({ ballot, roundTable }: SeatsProps) {
  const voters = votersOf(ballot);
  const seats = membersOf(roundTable).map((seat) => ({ ...seat, code: seat.delegation.country?.alpha3 ?? "" }));
  return (
    <ul className="hall-board">
      {seats
        .toSorted((a, b) => a.code.localeCompare(b.code, "en"))
        .map(({ id, isPresent, delegation, code }) => {
          const voter = voters.get(delegation.id);
          const mark = voter?.vote?.choice ?? "none";
          const isOut = mark === "none" && !(isPresent && voter);
          return (
            <li key={id} data-absent={isOut || undefined} data-mark={mark}>
              {isOut ? <i className="mark" /> : <Mark kind={mark} />}
              <span aria-hidden="true">{code}</span>
              <span className="unseen">
                {nameOf(delegation)} {t(`choice.${mark}`)}
              </span>
            </li>
          );
        })}
    </ul>
  );
}

/** If there are too many delegations to name them all: those that are present and have not voted, once they fit. */
export function MissingVotes({ ballot, roundTable }: SeatsProps) {
  const voters = votersOf(ballot);
  const missing = membersOf(roundTable).filter(
    ({ isPresent, delegation }) => isPresent && voters.get(delegation.id)?.hasVoted === false,
  );
  if (missing.length === 0 || missing.length > MAX_NAMED) return null;
  return (
    <>
      <p className="hall-missing">{t("hall.missing")}</p>
      <ul className="hall-seats">
        {sortByName(missing, ({ delegation }) => delegation).map(({ id, delegation }) => (
          <li key={id}>
            <bdi>{nameOf(delegation)}</bdi>
          </li>
        ))}
      </ul>
    </>
  );
}

const votersOf = ({ eligibleDelegations }: HallBallot) =>
  new Map(eligibleDelegations.map((voter) => [voter.delegation.id, voter]));

/** Returns whether the hall sees the votes of an open ballot. Observers' own devices do not. */
export const showsVotes = (ballot: HallBallot): boolean => ballot.tallyVisibility === "LIVE" && showsWhoVoted(ballot);

const showsWhoVoted = ({ eligibleDelegations }: HallBallot): boolean =>
  eligibleDelegations.some(({ hasVoted }) => hasVoted !== null);
