import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { BallotMode, type BallotState, type VoteChoice, VoteSource } from "../../ballot/ballot.enums.js";
import { type Block, type DataTable, type Document, optionalBlock } from "../document.js";
import { isMessageKey, type MessageKey, type Result, Wording } from "../wording.js";
import {
  DELEGATION,
  DELEGATION_NAME,
  delegationCells,
  nameOf,
  pagesOf,
  type Query,
  ROUND_TABLE,
  type RoundTableData,
  sortByName,
  VENUE,
  type VenueData,
  type WithDelegation,
} from "./query.js";
import type { MotionResult } from "../../ballot/motions/motion.enums.js";

export async function readBallotResult(query: Query, locale: Locale): Promise<Document> {
  const ballot = asDeclared(await query<Ballot>(BALLOT));
  const { decision, motion } = ballot;
  const roundTable = { ...ballot.roundTable, conference: { ...ballot.roundTable.conference, ...ballot.venue } };
  const wording = new Wording(locale, roundTable.conference.timeZone);
  const votes = sortByName(votesOf(ballot), wording);
  const { symbol } = ballot.amendment ?? ballot.recommendation;
  const suffix = ballot.round > 1 ? `VOTE.${ballot.round}` : "VOTE";
  const warning = decision?.proof?.isIntact === false ? wording.text("ballot.altered") : null;
  const heading = { title: wording.text("ballot.title"), symbol: motion?.symbol ?? `${symbol}/${suffix}` };
  return {
    reference: motion?.symbol ?? (ballot.round > 1 ? `${symbol}/round-${ballot.round}` : symbol),
    pages: pagesOf(wording, heading, roundTable, [
      ...optionalBlock("title", warning),
      { kind: "heading", text: ballot.question },
      { kind: "small", text: wording.list([symbol]) },
      ...optionalBlock("paragraph", ballot.meaningOfYes),
      ...optionalBlock("strong", !ballot.declaredAt && wording.text("ballot.notAnnounced")),
      ...optionalBlock("strong", decision && wording.result(ballot.mode, decision, motion?.result)),
      ...optionalBlock("paragraph", decision && quorumSentence(decision, wording)),
      factsOf(ballot, wording),
      ...votesByChoice(votes, wording),
      ...remarksOf("ballot.objections", ballot.objections, wording),
      ...remarksOf("ballot.reservations", ballot.reservations, wording),
      ...intentionsOf(ballot, wording),
      ...optionalBlock(
        "small",
        !warning && decision?.proof?.hash && `${wording.text("ballot.hash")}\n${wording.list([decision.proof.hash])}`,
      ),
    ]),
    data: dataOf(ballot, symbol, votes, warning),
  };
}

/** Staff can read a result before it is declared, and delegates live votes, but the file is the same for everybody. */
function asDeclared(ballot: Ballot): Ballot {
  if (ballot.declaredAt) return ballot;
  const motion = ballot.motion && { ...ballot.motion, result: null };
  return { ...ballot, motion, decision: null, votes: null, intentions: null };
}

type Vote = WithDelegation & { choice: `${VoteChoice}` | "NOT_VOTED" | "ABSENT"; isEntered: boolean };

/** Returns nothing if the viewer may not see the votes, because a hidden vote must not be listed as a missing one. */
function votesOf({ mode, votes, eligibleDelegations }: Ballot): Vote[] {
  if (!votes || mode === BallotMode.CONSENSUS) return [];
  return eligibleDelegations.map(({ delegation, vote, wasPresentAtClose }) => ({
    delegation,
    choice: vote?.choice ?? (wasPresentAtClose === false ? "ABSENT" : "NOT_VOTED"),
    isEntered: vote?.source === VoteSource.READ_IN,
  }));
}

function votesByChoice(votes: readonly Vote[], wording: Wording): Block[] {
  return (["FOR", "AGAINST", "ABSTAIN", "NOT_VOTED", "ABSENT"] as const).flatMap((choice): Block[] => {
    const names = votes
      .filter((vote) => vote.choice === choice)
      .map((vote) => markedName(vote, vote.isEntered, wording));
    if (names.length === 0) return [];
    return [
      { kind: "heading", text: `${wording.text(`choice.${choice}`)} (${names.length})` },
      { kind: "paragraph", text: wording.list(names) },
    ];
  });
}

const markedName = (row: WithDelegation, isEntered: boolean, wording: Wording): string =>
  isEntered ? wording.text("ballot.enteredByStaff", { name: nameOf(row) }) : nameOf(row);

function remarksOf(heading: MessageKey, remarks: readonly Remark[], wording: Wording): Block[] {
  const rows = remarks.map((row) => [markedName(row, row.enteredBy !== null, wording), row.remark ?? ""]);
  return tableOf(wording.text(heading), [40, 60], rows);
}

function intentionsOf({ intentions }: Ballot, wording: Wording): Block[] {
  const rows = (intentions ?? []).map((row) => [nameOf(row), wording.text(`choice.${row.choice}`), row.remark ?? ""]);
  return tableOf(wording.text("ballot.intentions"), [30, 15, 55], rows);
}

function tableOf(heading: string, widths: number[], rows: string[][]): Block[] {
  if (rows.length === 0) return [];
  return [
    { kind: "heading", text: heading },
    { kind: "table", widths, rows },
  ];
}

function factsOf(ballot: Ballot, wording: Wording): Block {
  const mover = moverOf(ballot);
  const facts: [MessageKey, string | number | null | undefined][] = [
    ["ballot.movedBy", mover && nameOf(mover)],
    ["ballot.state", wording.text(`ballotState.${ballot.state}`)],
    ["ballot.mode", wording.text(`mode.${ballot.mode}`)],
    ["ballot.majority", majorityOf(ballot, wording)],
    ["ballot.threshold", ballot.majorityRule && ballot.decision?.threshold],
    ["ballot.eligible", ballot.eligibleDelegations.length],
    ["ballot.opened", wording.time(ballot.openedAt)],
    ["ballot.closed", ballot.closedAt && wording.time(ballot.closedAt)],
    ["ballot.announced", ballot.declaredAt && wording.time(ballot.declaredAt)],
  ];
  const rows = facts.flatMap(([key, value]) => (value == null ? [] : [[wording.text(key), String(value)]]));
  return { kind: "table", widths: [40, 60], rows };
}

const moverOf = ({ motion }: Ballot): WithDelegation | null =>
  motion?.movedBy ? { delegation: motion.movedBy } : null;

/** Returns the name of a standard majority, or the fraction that the rule set defines. */
function majorityOf({ majority, majorityRule }: Ballot, wording: Wording): string {
  const key = `majority.${majority}`;
  if (isMessageKey(key)) return wording.text(key);
  const { isStrict, numerator, denominator, base } = majorityRule!;
  const values = { share: `${numerator}/${denominator}`, base: wording.text(`majorityBase.${base}`) };
  return wording.text(isStrict ? "majority.moreThan" : "majority.atLeast", values);
}

function quorumSentence(decision: Decision, wording: Wording): string {
  const { presentCountAtClose: present, quorumBase: base, quorum: required, quorumCount: count } = decision;
  if (decision.quorumMeasure === "PRESENCE") return wording.text("decision.quorum", { present, base, required });
  return count === null
    ? wording.text("decision.quorumWithheld", { required })
    : wording.text("decision.quorumOfVotes", { count, required });
}

function dataOf(ballot: Ballot, symbol: string, votes: readonly Vote[], warning: string | null): DataTable {
  const { id, question, mode, state, decision, objections, reservations, intentions } = ballot;
  const common = { ballot_id: id, symbol, mode, state, motion_symbol: ballot.motion?.symbol };
  const mover = moverOf(ballot);
  const rowsOf = (record: string, rows: readonly (WithDelegation & { choice?: string; remark?: string | null })[]) =>
    rows.map((row) => ({ record, ...common, ...delegationCells(row), choice: row.choice, text: row.remark }));
  const entered = [
    ...votes.filter(({ isEntered }) => isEntered),
    ...[...objections, ...reservations].filter(({ enteredBy }) => enteredBy !== null),
  ];
  const tally = mode === BallotMode.CONSENSUS ? null : decision?.tally;
  return {
    columns:
      "record symbol country_code delegation choice outcome for against abstain text mode state ballot_id is_absent motion_symbol".split(
        " ",
      ),
    rows: [
      ballot.motion
        ? {
            record: "MOTION",
            ...common,
            ...(mover && delegationCells(mover)),
            text: question,
            outcome: ballot.motion.result,
            ...tally,
          }
        : { record: "RESULT", ...common, text: question, outcome: decision?.outcome, ...tally },
      // Programs rely on the four values of `choice`, so absence has a column of its own.
      ...rowsOf("VOTE", votes).map((row) =>
        row.choice === "ABSENT" ? { ...row, choice: "NOT_VOTED", is_absent: true } : { ...row, is_absent: false },
      ),
      ...rowsOf("OBJECTION", objections),
      ...rowsOf("RESERVATION", reservations),
      ...rowsOf(
        "ENTERED_BY_STAFF",
        entered.map(({ delegation }) => ({ delegation })),
      ),
      ...rowsOf("INTENTION", intentions ?? []),
      ...(warning ? [{ record: "WARNING", ...common, text: warning }] : []),
    ],
  };
}

const BALLOT = parse(`query ($id: ID!, $locale: Locale!) {
  ballot(id: $id) {
    id question(locale: $locale) mode state round majority openedAt closedAt declaredAt
    majorityRule { isStrict numerator denominator base }
    roundTable { ${ROUND_TABLE} }
    venue ${VENUE}
    recommendation { symbol }
    amendment { symbol }
    motion { symbol result movedBy { ${DELEGATION_NAME} } }
    meaningOfYes(locale: $locale)
    decision {
      outcome objectionCount threshold quorum quorumBase quorumCount quorumMeasure presentCountAtClose
      tally { for against abstain }
      proof { hash isIntact }
    }
    votes { __typename }
    eligibleDelegations { wasPresentAtClose vote { choice source } ${DELEGATION} }
    objections { remark: reason enteredBy ${DELEGATION} }
    reservations { remark: statement enteredBy ${DELEGATION} }
    intentions { choice remark: statement ${DELEGATION} }
  }
}`);

interface Ballot {
  id: string;
  question: string;
  mode: BallotMode;
  state: BallotState;
  round: number;
  majority: string;
  openedAt: string;
  closedAt: string | null;
  declaredAt: string | null;
  majorityRule: {
    isStrict: boolean;
    numerator: number;
    denominator: number;
    base: "CAST" | "CAST_WITH_ABSTENTIONS" | "MEMBERS" | "PRESENT";
  } | null;
  roundTable: RoundTableData;
  venue: VenueData;
  recommendation: { symbol: string };
  amendment: { symbol: string } | null;
  motion: { symbol: string; result: MotionResult | null; movedBy: WithDelegation["delegation"] | null } | null;
  meaningOfYes: string | null;
  decision: Decision | null;
  votes: unknown[] | null;
  eligibleDelegations: (WithDelegation & {
    wasPresentAtClose: boolean | null;
    vote: { choice: VoteChoice; source: VoteSource } | null;
  })[];
  objections: Remark[];
  reservations: Remark[];
  intentions: (WithDelegation & { choice: VoteChoice; remark: string | null })[] | null;
}

type Remark = WithDelegation & { remark: string | null; enteredBy: string | null };

interface Decision extends Result {
  threshold: number | null;
  quorum: number;
  quorumBase: number;
  quorumCount: number | null;
  quorumMeasure: string;
  presentCountAtClose: number;
  proof: { hash: string | null; isIntact: boolean } | null;
}
