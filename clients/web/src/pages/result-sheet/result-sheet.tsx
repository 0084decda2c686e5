import "./result-sheet.css";
import { Link } from "wouter";
import { ResultSheetDocument } from "../../api/generated/result-sheet.js";
import type { ResultSheetQuery } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { TimesProvider, useTimes } from "../../parts/app-context.js";
import { decisionSentence, quorumSentence, ruleSentence } from "../../parts/ballot/decision-sentences.js";
import { CHOICES } from "../../parts/ballot/tally-bars.js";
import { nameOf, sortByName } from "../../parts/names.js";
import { Pieces } from "../../parts/text/pieces.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Downloads } from "../../features/files/downloads.js";
import { separatedLines } from "../../parts/ballot/separated-lines.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { Reservations } from "../../parts/ballot/reservations.js";

type Ballot = NonNullable<ResultSheetQuery["ballot"]>;

/** The result of one ballot on a page of its own, to link to and to print. */
export default function ResultSheet({ id }: { readonly id: string }) {
  const [{ data, fetching, error }] = useQuery({
    query: ResultSheetDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
  });
  const ballot = data?.ballot;
  if (!ballot) return <MissingPage isLoading={fetching} error={error} reason="page.nothing" />;
  return (
    <TimesProvider conference={ballot.venue}>
      <div>
        <PageStrip title={ballot.roundTable.title} />
        <Sheet ballot={ballot} />
      </div>
    </TimesProvider>
  );
}

function Sheet({ ballot }: { readonly ballot: Ballot }) {
  const { roundTable, recommendation, amendment, motion, decision, declaredAt } = ballot;
  return (
    <main className="page result-sheet">
      <p className="no-print row-of-buttons">
        <Link className="button" href={`/table/${roundTable.id}`}>
          {t("sheet.back")}
        </Link>
        <button type="button" className="button is-main" onClick={() => print()}>
          {t("sheet.print")}
        </button>
      </p>
      <Downloads kind="BALLOT_RESULT" files={ballot.files} />
      {decision?.proof?.isIntact === false && <p className="notice is-wrong">{t("sheet.altered")}</p>}
      <header>
        <p>
          {roundTable.conference.title} · {roundTable.title}
        </p>
        <h1 dir="auto">{ballot.localQuestion}</h1>
        <p dir="auto">
          <bdi dir="ltr">{(motion ?? amendment ?? recommendation).symbol}</bdi> ·{" "}
          {votedTitle(recommendation.currentVersion)}
        </p>
      </header>
      {ballot.meaningOfYes && <p>{ballot.meaningOfYes}</p>}
      {motion?.division && (
        <p className="passage is-lines" dir="auto">
          {separatedLines(ballot)}
        </p>
      )}
      {amendment && (
        <p className="passage" dir="auto">
          <Pieces pieces={amendment.pieces} />
        </p>
      )}
      {decision && declaredAt ? (
        <>
          <p className="sheet-verdict">{decisionSentence(decision, ballot)}</p>
          {ballot.state === "ANNULLED" && (
            <p className="notice is-warning">
              {ballot.isAgreement
                ? t("outcome.ANNULLED")
                : t("annulment.done", { reason: ballot.annulment?.reason ?? "" })}
            </p>
          )}
          <p>
            {ruleSentence(decision, ballot.majorityRule)} {quorumSentence(decision)}
          </p>
          <Reservations of={ballot.reservations} />
        </>
      ) : (
        <p className="sheet-verdict">{enumLabel("ballotState", ballot.state)}</p>
      )}
      <Facts ballot={ballot} />
      {declaredAt && <Votes ballot={ballot} />}
    </main>
  );
}

function Facts({ ballot }: { readonly ballot: Ballot }) {
  const times = useTimes();
  const { motion, decision, declaredAt } = ballot;
  return (
    <dl>
      {motion?.movedBy && (
        <>
          <dt>{t("sheet.movedBy")}</dt>
          <dd>{nameOf(motion.movedBy)}</dd>
        </>
      )}
      <dt>{t("sheet.mode")}</dt>
      <dd>{enumLabel("mode", ballot.mode)}</dd>
      <dt>{t("sheet.opened")}</dt>
      <dd>{times.moment(ballot.openedAt)}</dd>
      {ballot.closedAt && (
        <>
          <dt>{t("sheet.closed")}</dt>
          <dd>{times.moment(ballot.closedAt)}</dd>
        </>
      )}
      {declaredAt && (
        <>
          <dt>{t("sheet.announced")}</dt>
          <dd>{times.moment(declaredAt)}</dd>
        </>
      )}
      {decision?.proof?.hash && decision.proof.isIntact && (
        <>
          <dt>{t("sheet.hash")}</dt>
          <dd dir="ltr">{decision.proof.hash}</dd>
        </>
      )}
    </dl>
  );
}

/** The delegations by vote, as in the records of a conference. A secret ballot has no such list. */
function Votes({ ballot }: { readonly ballot: Ballot }) {
  const { eligibleDelegations: all, mode } = ballot;
  if (mode === "SECRET" || mode === "CONSENSUS" || all.every(({ vote }) => vote === null)) return null;
  return ([...CHOICES, "none", "absent"] as const).map((choice) => {
    const voters = sortByName(
      all.filter(
        ({ vote, wasPresentAtClose }) => (vote?.choice ?? (wasPresentAtClose === false ? "absent" : "none")) === choice,
      ),
      ({ delegation }) => delegation,
    );
    return (
      <section key={choice}>
        <h2>
          {t(choice === "absent" ? "sheet.absent" : `choice.${choice}`)} ({voters.length})
        </h2>
        <p>{voters.map(nameOfVoter).join(" · ")}</p>
      </section>
    );
  });
}

const nameOfVoter = ({ delegation, vote }: Ballot["eligibleDelegations"][number]): string =>
  vote?.source === "READ_IN" ? t("sheet.saidAloud", { name: nameOf(delegation) }) : nameOf(delegation);

interface Titles {
  readonly title: string;
  readonly languages: readonly { readonly locale: string; readonly title: string | null }[];
}

/** The sheet has the title that was voted on, without later corrigenda. */
const votedTitle = ({ title, languages }: Titles): string =>
  languages.find((one) => one.locale === locale())?.title ?? title;
