import "./endorsement.css";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { action, unless, useNeeds } from "../../../features/chair/actions.js";
import type { Row } from "../../../features/chair/endorsement.js";
import { InlineAction } from "../../../features/chair/inline-action.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useText } from "../../../features/chair/text-query.js";
import { translatingAction } from "../../../features/chair/translating-action.js";
import type { Ballot, TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { CredentialsWarning } from "../../../features/limits/warnings.js";
import { Unreadable } from "../../../features/translation/unreadable.js";
import { TwinNote } from "../../../features/twins/twin-note.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Reservations } from "../../../parts/ballot/reservations.js";
import { Standing } from "../../../parts/ballot/standing.js";
import { Icon } from "../../../parts/icon.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { Paragraphs } from "../../../parts/text/paragraphs.js";
import { regionsOf } from "../../../parts/text/regions-of.js";
import { References } from "../amendments/references.js";
import { useBallot } from "../ballot/ballot-panel.js";
import { ChangeTextDialog } from "../ballot/change-text-dialog.js";
import { useObjectionAloud, useReservationAloud } from "../ballot/consensus-aloud.js";
import { AfterTie } from "../ballot/disagreement.js";
import { sentenceOn } from "../ballot/obstacle.js";
import { ReadInDialog, ReadIns } from "../ballot/read-ins.js";
import { CancelBallotDialog } from "../ballot/vote-actions.js";
import { TextChoice } from "../text/text-choice.js";

/** The texts that the plenary endorses together, before, during and after their ballots. Rows keep their order. */
export function TextList({ heading: Heading }: { readonly heading: "h1" | "h2" }) {
  const { seats, isTranslated } = useRoundTable().roundTable;
  const { rows, error, refetch } = useProgress().list;
  const ready = rows.filter(({ standing }) => standing === "ready");
  return (
    <section className="text-list" aria-labelledby="text-list">
      <header className="lead">
        <Heading id="text-list">{headingOf(rows)}</Heading>
        {Heading === "h1" && <TextChoice isOfList />}
      </header>
      {rows.length === 0 && <Loading error={error} retry={refetch} />}
      {ready.length > 0 && isTranslated && <Unreadable subjectIds={ready.map(({ id }) => id)} />}
      {ready.length > 0 && <CredentialsWarning seats={seats.filter(({ isPresent }) => isPresent)} />}
      {rows.map((row) => (
        <TextRow key={row.id} row={row} heading={Heading === "h1" ? "h2" : "h3"} />
      ))}
    </section>
  );
}

function headingOf(rows: readonly Row[]): string {
  const running = rows.filter(({ standing }) => standing === "running");
  if (running.length > 0)
    return t(running.every(({ ballot }) => ballot!.mode === "CONSENSUS") ? "endorse.question" : "endorse.voteQuestion");
  const count = rows.filter(({ standing }) => standing !== "decided").length;
  return count > 0 ? t("endorse.waiting", { count }) : t("endorse.results");
}

/** Leads from one text back to the list. */
export function BackToList() {
  const { chooseText, place } = useRoundTable();
  const { rows } = useProgress().list;
  if (rows.length < 2 || !rows.some(({ id }) => id === place.textId)) return null;
  return (
    <button type="button" className="button is-plain is-small back-to-list" onClick={() => chooseText(null)}>
      <Icon name="back" /> {t("endorse.toList")}
    </button>
  );
}

function TextRow({ row, heading: Heading }: { readonly row: Row; readonly heading: "h2" | "h3" }) {
  const { chooseText } = useRoundTable();
  const { text, error, refetch } = useText(row.id);
  const ballot = useBallot(row.ballot?.id ?? null);
  const refusal = useProgress().list.refusals[row.id];
  const isOut = row.standing === "objected" || (row.standing === "running" && Boolean(ballot?.objections.length));
  return (
    <section className="text-row" aria-labelledby={`row-${row.id}`} data-out={isOut || undefined}>
      <div>
        <Heading id={`row-${row.id}`}>
          <button type="button" dir="auto" onClick={() => chooseText(row.id)}>
            {row.title}
          </button>
        </Heading>
        <p className="small quiet">{text && regionsOf(text)}</p>
      </div>
      <div className="text-row-words">
        {text?.currentVersion.number === row.version ? (
          <Paragraphs {...text.currentVersion} headingLevel={4} />
        ) : (
          <Loading error={error} retry={refetch} />
        )}
      </div>
      <div className="text-row-side">
        {ballot && row.standing === "running" && ballot.mode === "CONSENSUS" && !isOut && (
          <span className="small quiet">{t("hall.objections", { count: 0 })}</span>
        )}
        <BallotMenu row={row} ballot={ballot} />
      </div>
      <div className="text-row-notes">
        {text &&
          (isOut ? (
            ballot && <TakenOut text={text} ballot={ballot} />
          ) : (
            <Notes row={row} text={text} ballot={ballot} />
          ))}
        {row.standing !== "decided" && <TwinNote textId={row.id} />}
        {row.standing === "ready" && <Problem message={refusal ?? null} />}
      </div>
    </section>
  );
}

function BallotMenu({ row, ballot }: { readonly row: Row; readonly ballot: Ballot | null }) {
  const opening = useOpening();
  const voting = useNeeds().chair ?? unless(ballot?.state === "OPEN" || ballot?.state === "LOCKING", "noVote");
  const actions = [
    useObjectionAloud(ballot),
    useReservationAloud(ballot),
    action(
      "spokenVote",
      voting ?? unless(ballot!.mode === "RECORDED", "notByName"),
      opening(ReadInDialog, { ballot: ballot! }),
    ),
    action("cancelVote", voting, opening(CancelBallotDialog, { ballot: ballot! })),
  ];
  return <ActionMenu subject={row.title} actions={actions} />;
}

function TakenOut({ text, ballot }: { readonly text: TextDetails; readonly ballot: Ballot }) {
  const { seats } = useRoundTable().roundTable;
  const needs = useNeeds();
  const change = action("changeText", needs.chair ?? needs.open, useOpening()(ChangeTextDialog, { text }));
  const reason = ballot.objections[0]?.reason;
  return (
    <div className="notice is-warning leads-on">
      <div>
        <Standing ballot={ballot} seats={seats} />
        {reason && <p dir="auto">{reason}</p>}
      </div>
      <InlineAction action={change} />
    </div>
  );
}

/** The result or the turnout of a text, or what it waits for. */
function Notes({
  row,
  text,
  ballot,
}: {
  readonly row: Row;
  readonly text: TextDetails;
  readonly ballot: Ballot | null;
}) {
  const { roundTable, mayPreside } = useRoundTable();
  const { standing } = row;
  const result = ballot && <Standing ballot={ballot} seats={roundTable.seats} />;
  if (standing === "running")
    return (
      <>
        {result}
        {mayPreside && ballot?.mode === "RECORDED" && !ballot.closedAt && <ReadIns ballot={ballot} />}
      </>
    );
  if (standing === "decided")
    return (
      <>
        {text.state === "DEFERRED" ? <p className="quiet">{enumLabel("textState", text.state)}</p> : result}
        {ballot && <Reservations of={ballot.reservations} />}
        <AfterTie text={text} />
      </>
    );
  if (standing === "alone")
    return (
      <>
        {result}
        <p className="notice">
          {t(ballot?.decision?.outcome === "NOT_ADOPTED" ? "endorse.anotherRound" : "endorse.ownTerms")}
        </p>
      </>
    );
  if (standing === "ready") return ballot?.decision?.outcome === "NO_QUORUM" && result;
  if (standing === "references") return <References text={text} />;
  if (standing === "changes" || standing === "objected") return <p className="notice">{t("vote.changesFirst")}</p>;
  return (
    <p className="notice is-warning leads-on">
      <span>{sentenceOn(standing, text, roundTable)}</span>
      {standing === "languages" && <InlineAction action={translatingAction(roundTable, [text])} />}
    </p>
  );
}
