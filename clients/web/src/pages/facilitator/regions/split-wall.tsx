import "./split-wall.css";
import { type ReactNode, useEffect } from "react";
import { SplitRegionsDocument } from "../../../api/generated/regions.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { AdmitButton, Waiting } from "../../../features/joining/waiting.js";
import { isLoaded, useWall } from "../../../features/wall/use-wall.js";
import { Wall } from "../../../features/wall/wall.js";
import { ofType } from "../../../live/event-subjects.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { type LateRegion, LateRegionCard, lateRegionsOf, type Split } from "./late-regions.js";
import { SplitQuestion } from "./split-question.js";
import { SplitTime } from "./split-time.js";
import { WallFooter } from "./wall-footer.js";

/** The chair's page of the plenary while the regions meet. `children` stand in its header. */
export default function SplitWall({ children }: { readonly children: ReactNode }) {
  const { roundTable, item } = useRoundTable();
  const itemId = roundTable.splitItem?.id ?? "";
  const isSecretariat = Boolean(roundTable.conference.myParticipation?.isSecretariat);
  const variables = { id: itemId, locale: locale() };
  const { data, error, refetch } = useRoundTableQuery(SplitRegionsDocument, variables, {
    changedBy: ofType(/^SplitChanged/),
  });
  const split = data?.node?.__typename === "AgendaItem" ? data.node : undefined;
  const copies = split && copiesOf(split);
  const wall = useWall(copies?.map((copy) => ({ id: copy.roundTable.id, isSplit: true })) ?? []);
  const late = split && isSecretariat ? lateRegionsOf(split) : [];
  const waiting = split ? namesOfWaiting(split, late) : [];
  // The question of a region that has ended is no longer corrected.
  const breakouts = wall.cards.filter(isLoaded).flatMap(({ region }) => region.plan?.breakout ?? []);
  const { question, questionLocale } = breakouts.find(({ isOpen }) => isOpen) ?? breakouts[0] ?? {};
  return (
    <>
      <main className="split-wall" tabIndex={0}>
        <header>
          <div className="split-title">
            <p className="small">
              {t("split.meeting")}
              {question && " · "}
              {question && <bdi>{item?.title}</bdi>}
            </p>
            <SplitQuestion
              itemId={itemId}
              words={question ?? item?.title ?? ""}
              writtenIn={questionLocale}
              mayChange={isSecretariat && breakouts.length > 0}
            />
          </div>
          <Latecomers />
          {children}
          <SplitTime itemId={itemId} wall={wall} mayChange={isSecretariat} />
        </header>
        {waiting.length > 0 && <p className="notice small">{t("split.waiting", { names: list(waiting) })}</p>}
        {!copies && <Loading error={error} retry={refetch} />}
        {copies?.length === 0 && !isSecretariat && <p className="notice">{t("split.noneReadable")}</p>}
        <Wall wall={wall} mayLead={isSecretariat}>
          {late.map((region) => (
            <LateRegionCard key={region.id} itemId={itemId} region={region} count={late.length} onStart={refetch} />
          ))}
        </Wall>
      </main>
      <WallFooter wall={wall} hasRegions={Boolean(copies)} />
    </>
  );
}

const copiesOf = ({ regionalItems }: Split): Split["regionalItems"] =>
  regionalItems.filter(({ id, roundTable: { splitItem } }) => splitItem?.id === id);

/** Returns who is present, but has no card. */
function namesOfWaiting(split: Split, late: readonly LateRegion[]): string[] {
  const seatsIn = new Map(copiesOf(split).map(({ roundTable: { region, seats } }) => [region?.id, seats]));
  const waiting = split.roundTable.seats.filter(({ isPresent, delegation: { id, region } }) => {
    const hasNoSeat = seatsIn.get(region?.id)?.every((seat) => seat.delegation.id !== id);
    return isPresent && (!region?.isMeeting || hasNoSeat) && !late.some((other) => other.id === region?.id);
  });
  return sortNames(waiting.map(({ delegation }) => nameOf(delegation)));
}

function Latecomers() {
  const count = useJoining()?.requests.length;
  const open = useOpening()(LatecomersDialog, {});
  if (!count) return null;
  return (
    <button type="button" className="button is-small" onClick={open}>
      {t("joining.waiting", { count })} …
    </button>
  );
}

function LatecomersDialog({ onClose }: Closable) {
  const joining = useJoining();
  const count = joining?.requests.length ?? 0;
  useEffect(() => void (count === 0 && onClose()), [count, onClose]);
  return (
    <PlainDialog title={t("joining.waiting", { count })} onClose={onClose}>
      {joining && <Waiting joining={joining} />}
      {joining && <AdmitButton joining={joining} />}
    </PlainDialog>
  );
}
