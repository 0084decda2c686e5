import "./split-scene.css";
import { HallRegionsDocument, HallSplitProgressDocument } from "../../../api/generated/hall.js";
import { useHallLanguages } from "../../../features/hall/hall-languages.js";
import { PageNumber } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { LeftOut } from "../../../features/moving/left-out.js";
import { number } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { useMinutesLeft } from "../../../parts/time/use-minutes-left.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { Head, pagesOf, usePage } from "./breakout-parts.js";

const REGIONS_ON_PAGE = 5;
const NAMES_ON_PAGE = 12;
/** The plenary gets no event of a region's step. */
const PROGRESS_SECONDS = 5;

/** The question, who goes where, and how many regions have their priorities. The hall may read nothing of their work. */
export function SplitScene({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const variables = { id: roundTable.conference.id, locale: locale() };
  const { data, error } = useRoundTableQuery(HallRegionsDocument, variables);
  const polled = usePolledQuery(HallSplitProgressDocument, { id: roundTable.id }, PROGRESS_SECONDS);
  const { splitProgress: progress, splitItem } = polled.data?.roundTable ?? {};
  const languages = useHallLanguages();
  const count = useMinutesLeft(roundTable.resumesAt);
  const regions = (data?.conference?.regions ?? [])
    .filter(({ isMeeting }) => isMeeting)
    .map(({ delegations, ...region }) => {
      const names = sortNames(delegations.filter(({ withdrawnAt }) => !withdrawnAt).map(nameOf));
      return { ...region, names: pagesOf(names, NAMES_ON_PAGE) };
    });
  const pages = pagesOf(regions, REGIONS_ON_PAGE).flatMap((shown) =>
    Array.from({ length: Math.max(1, ...shown.map(({ names }) => names.length)) }, (_, turn) => ({ shown, turn })),
  );
  const page = usePage(pages.length);
  const { shown, turn } = pages[page]!;
  const { delegation } = roundTable.myAdmission;
  return (
    <>
      <Head
        title={languages.map(({ t, language }) => {
          const question = progress?.[language] ?? splitItem?.[language];
          return question ? { text: question, language: undefined } : { text: t("split.meeting"), language };
        })}
      >
        {count !== null && <b>{count > 0 ? number(count) : t("split.minutesLeft", { count })}</b>}
        <br />
        {count !== null && count > 0 && t("split.minutesLeft", { count })}
      </Head>
      {delegation && roundTable.conference.myRoundTable?.id === roundTable.id && (
        <LeftOut delegationId={delegation.id} />
      )}
      {!data && error && <p>{causeOf(error)}</p>}
      <div className="hall-split">
        {shown.map(({ id, name, meetingRoom, names }) => (
          <section key={id}>
            <h3>
              <bdi>{name}</bdi> {meetingRoom && <bdi>{meetingRoom}</bdi>}
            </h3>
            <ul>
              {names[turn % names.length]!.map((country) => (
                <li key={country}>
                  <bdi>{country}</bdi>
                </li>
              ))}
            </ul>
          </section>
        ))}
      </div>
      {progress && (
        <p className="hall-split-progress">
          {t("split.progress", { count: progress.rankedCount, of: progress.regionCount })}
        </p>
      )}
      <PageNumber page={page} pages={pages.length} />
    </>
  );
}
