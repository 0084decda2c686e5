import "./taking-part.css";
import { type ComponentProps, useEffect } from "react";
import { Link } from "wouter";
import { JoiningStateDocument } from "../../../api/generated/joining-state.js";
import type { JoiningFieldsFragment } from "../../../api/generated/types.js";
import { Multilingual } from "../../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { addressOf } from "../../../features/joining/address.js";
import { ofType } from "../../../live/event-subjects.js";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { Qr } from "../../../parts/qr-code.js";
import { useNow } from "../../../parts/use-now.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { BreakScene } from "./break-scene.js";
import { withObservers } from "../../../parts/round-table/presence-figure.js";

interface Props {
  readonly roundTable: HallRoundTable;
}

type Address = ReturnType<typeof addressOf>;

/** The code is undefined unless joining is open. */
function useAddress({ conference: { id } }: HallRoundTable): Address | undefined {
  const { data, refetch } = useRoundTableQuery(JoiningStateDocument, { id }, { changedBy: ofType(/^Joining/) });
  const now = useNow();
  const joining = data?.conference?.joining;
  // No event says that the laptop which serves a meeting has another address.
  const mayMove = Boolean(joining?.origin) && joining?.origin !== location.origin;
  // eslint-disable-next-line react-hooks/exhaustive-deps -- twice a minute
  useEffect(() => void (mayMove && refetch()), [now]);
  return joining && addressAt(now, joining);
}

function addressAt(now: number, joining: JoiningFieldsFragment): Address {
  const hasExpired = joining.expiresAt && Date.parse(joining.expiresAt) <= now;
  return addressOf(hasExpired ? { ...joining, code: null, path: null } : joining);
}

/** One line at the foot of every scene, for people who come late. An observing delegation gets the way to its menu instead. */
export function TakingPartLine({ roundTable }: Props) {
  const address = useAddress(roundTable);
  const { state } = roundTable;
  if (roundTable.myAdmission.delegation)
    return (
      <Link className="hall-way-out" href="/">
        {t("page.toLobby")}
      </Link>
    );
  if (!address || state === "CLOSED" || state === "CANCELLED") return null;
  const { host, typed, code } = address;
  return (
    <p className="hall-taking-part">
      {code ? t("takingPart.joinLine", { address: typed, code }) : t("takingPart.badgeLine", { address: host })}
    </p>
  );
}

/** The scenes outside of a sitting. Before it, the QR code takes their place while joining is open. */
export function PauseScene({ kind, roundTable }: ComponentProps<typeof BreakScene>) {
  const address = useAddress(roundTable);
  if (kind !== "welcome" || !address?.code)
    return (
      <>
        <BreakScene kind={kind} roundTable={roundTable} />
        {kind === "welcome" && <Directions roundTable={roundTable} address={address} />}
      </>
    );
  return (
    <div className="hall-join">
      <Qr text={address.link} label={t("takingPart.scan")} />
      <div>
        <h2>
          <Multilingual text={({ t }) => t("takingPart.scan")} />
        </h2>
        <dl>
          <dt>
            <Multilingual text={({ t }) => t("takingPart.open")} />
          </dt>
          <dd>
            <bdi>{address.typed}</bdi>
          </dd>
          <dt>
            <Multilingual text={({ t }) => t("takingPart.code")} />
          </dt>
          <dd className="hall-join-code">
            <bdi>{address.code}</bdi>
          </dd>
        </dl>
      </div>
      <Present roundTable={roundTable} />
    </div>
  );
}

/** Stands beside a scene that asks something of the delegations. */
export function HowToTakePart({ roundTable }: Props) {
  // `TakingPartLine` is on every scene and keeps the cache current.
  const variables = { id: roundTable.conference.id };
  const [{ data }] = useQuery({ query: JoiningStateDocument, variables, requestPolicy: "cache-first" });
  const now = useNow();
  const joining = data?.conference?.joining;
  return <Directions roundTable={roundTable} address={joining && addressAt(now, joining)} />;
}

/** The address with its QR code, and how many are present. Whoever joins with the code is checked in by the admission. */
function Directions({ roundTable, address }: Props & { readonly address: Address | undefined }) {
  if (!address) return <div className="hall-directions" />;
  const { link, host, typed, code } = address;
  return (
    <div className="hall-directions">
      <Qr text={link} label={t("takingPart.scan")} />
      <div>
        <p className="hall-request">
          <Multilingual text={({ t }) => t(code ? "takingPart.scan" : "takingPart.checkIn")} />
        </p>
        <p className="hall-address">
          <bdi>{code ? typed : host}</bdi>
        </p>
        {code && (
          <p>
            {t("takingPart.code")} <bdi className="hall-address">{code}</bdi>
          </p>
        )}
        <p>{presenceAt(roundTable, t)}</p>
      </div>
    </div>
  );
}

const presenceAt = ({ seats, quorum }: Props["roundTable"], translate: typeof t): string =>
  withObservers(translate("takingPart.present", { count: quorum.presentCount }), seats, translate);

/** Countries, never people. */
function Present({ roundTable }: Props) {
  const { seats } = roundTable;
  const names = sortNames(seats.filter(({ isPresent }) => isPresent).map(({ delegation }) => nameOf(delegation)));
  const { box, page, pages } = usePagination(names.join());
  return (
    <section className="hall-present">
      <div>
        <h2>
          <Multilingual text={({ t }) => presenceAt(roundTable, t)} />
        </h2>
        <PageNumber page={page} pages={pages} />
      </div>
      <div ref={box} className="hall-present-pages">
        {Array.from({ length: Math.ceil(names.length / PER_PAGE) }, (_, index) => (
          <ul key={index}>
            {names.slice(index * PER_PAGE, (index + 1) * PER_PAGE).map((name) => (
              <li key={name}>
                <Icon name="check" /> <bdi>{name}</bdi>
              </li>
            ))}
          </ul>
        ))}
      </div>
    </section>
  );
}

const PER_PAGE = 15;
