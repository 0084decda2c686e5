import "./list-scene.css";
import { useCallback, useLayoutEffect, useState } from "react";
import { HallListedBallotDocument } from "../../../api/generated/hall.js";
import type { HallListedBallotQuery } from "../../../api/generated/types.js";
import { Multilingual, Title } from "../../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { ofType } from "../../../live/event-subjects.js";
import { type Key, locale, t } from "../../../messages/messages.js";
import { isRunning } from "../../../parts/ballot/joint-ballots.js";
import { Standing } from "../../../parts/ballot/standing.js";
import { regionsOf } from "../../../parts/text/regions-of.js";
import { MAX_UNREAD_PARAGRAPHS } from "../../../parts/text/short-text.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { InLanguages } from "./in-languages.js";

type Ballot = NonNullable<HallListedBallotQuery["ballot"]>;

interface ListProps {
  readonly ballots: readonly Pick<Ballot, "id" | "state" | "mode">[];
  readonly roundTable: HallRoundTable;
}

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 22, smallest: 1 / 38 };

/** The room would miss an objection on a later page. So a list that needs more shows its paragraphs only in the first language. */
const MOST_PAGES = 2;

/** Ballots on whole texts: each with its regions, its words and how it stands. A long list is shown in pages. */
export function ListScene({ ballots, roundTable }: ListProps) {
  const [changes, setChanges] = useState(0);
  const layOut = useCallback(() => setChanges((count) => count + 1), []);
  const [isBrief, setBrief] = useState(false);
  const { box, page, pages } = usePagination(`${ballots.length} ${changes} ${isBrief}`, SIZES);
  if (pages > MOST_PAGES && ballots.length > 1 && !isBrief) setBrief(true);
  return (
    <>
      <p className="hall-headline">
        <Multilingual text={({ t }) => t(headlineOf(ballots))} />
      </p>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns hall-list" data-brief={isBrief || undefined}>
          {ballots.map(({ id }) => (
            <Row key={id} id={id} roundTable={roundTable} onChange={layOut} />
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} />
    </>
  );
}

function headlineOf(ballots: ListProps["ballots"]): Key {
  if (!ballots.some(isRunning)) return "endorse.results";
  if (ballots.every(({ state }) => state !== "OPEN" && state !== "LOCKING")) return "hall.counting";
  if (ballots.some(({ mode }) => mode !== "CONSENSUS")) return "endorse.voteQuestion";
  return ballots.length > 1 ? "endorse.question" : "hall.anyObjection";
}

interface RowProps extends Pick<ListProps, "roundTable"> {
  readonly id: string;
  /** Called when the row may have another height. */
  readonly onChange: () => void;
}

function Row({ id, roundTable, onChange }: RowProps) {
  const { data } = useRoundTableQuery(
    HallListedBallotDocument,
    { id, locale: locale(), paragraphLimit: MAX_UNREAD_PARAGRAPHS + 1 },
    { changedBy: ofType(/^(Admitted|Corrigendum|TranslationFiled)/) },
  );
  const ballot = data?.ballot;
  const words = JSON.stringify(ballot?.recommendation.currentVersion);
  useLayoutEffect(onChange, [onChange, words, ballot?.state]);
  if (!ballot) return null;
  const text = ballot.recommendation;
  const { currentVersion: version } = text;
  return (
    <section className="hall-listed" data-out={ballot.objections.length > 0 || undefined}>
      <div>
        <h2>
          <Title of={text} />
        </h2>
        <p className="hall-from">{regionsOf(text)}</p>
      </div>
      <div>
        <Standing ballot={ballot} seats={roundTable.seats} />
        {version.paragraphs.slice(0, MAX_UNREAD_PARAGRAPHS).map((paragraph) => (
          <InLanguages key={paragraph.paragraphId} paragraph={paragraph} version={version} />
        ))}
        {version.paragraphs.length > MAX_UNREAD_PARAGRAPHS && <p className="hall-from">{t("endorse.goesOn")}</p>}
      </div>
    </section>
  );
}
