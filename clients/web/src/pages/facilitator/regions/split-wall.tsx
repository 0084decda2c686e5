import "./split.css";
import { type ReactNode, useEffect } from "react";
import { SplitIntoRegionsDocument, SplitRegionsDocument } from "../../../api/generated/regions.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { AdmitButton, Waiting } from "../../../features/joining/waiting.js";
import { Wall } from "../../../features/wall/wall.js";
import { list, number } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/form-dialog.js";
import { Loading } from "../../../parts/loading.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { useMinutesLeft } from "../../../parts/use-minutes-left.js";
import { useRoundTableQuery } from "../../../parts/use-round-table-query.js";

const MORE_MINUTES = 5;
const MAX_MINUTES = 1440;

/** The chair's page of the plenary while the regions meet. `children` stand in its header. */
export default function SplitWall({ children }: { readonly children: ReactNode }) {
  const { roundTable, item } = useRoundTable();
  const itemId = roundTable.splitItem?.id ?? "";
  const isSecretariat = Boolean(roundTable.conference.myParticipation?.isSecretariat);
  const { data, error, refetch } = useRoundTableQuery(SplitRegionsDocument, { id: itemId, locale: locale() });
  const split = data?.node?.__typename === "AgendaItem" ? data.node : undefined;
  const copies = split?.regionalItems.filter(({ id, roundTable: { splitItem } }) => splitItem?.id === id);
  const seatsIn = new Map(copies?.map(({ roundTable: { region, seats } }) => [region?.id, seats]));
  const waiting = (split?.roundTable.seats ?? [])
    .filter(({ isPresent, delegation: { id, region } }) => {
      const hasNoSeat = seatsIn.get(region?.id)?.every((seat) => seat.delegation.id !== id);
      return isPresent && (!region?.isMeeting || hasNoSeat);
    })
    .map(({ delegation }) => nameOf(delegation));
  const question = copies?.[0]?.breakout?.question;
  return (
    <main className="split-wall" tabIndex={0}>
      <header>
        <div>
          <p className="small">
            {t("split.meeting")}
            {question && (
              <>
                {" "}
                · <bdi>{item?.title}</bdi>
              </>
            )}
          </p>
          <h1 dir="auto">{question ?? item?.title}</h1>
        </div>
        <Latecomers />
        {children}
        <TimeLeft itemId={itemId} mayChange={isSecretariat} />
      </header>
      {waiting.length > 0 && <p className="notice small">{t("split.waiting", { names: list(sortNames(waiting)) })}</p>}
      {!copies && <Loading error={error} retry={refetch} />}
      {copies?.length === 0 && !isSecretariat && <p className="notice">{t("split.noneReadable")}</p>}
      <Wall
        regions={copies?.map((copy) => ({ id: copy.roundTable.id, isSplit: true })) ?? []}
        mayAppoint={isSecretariat}
      />
    </main>
  );
}

function TimeLeft({ itemId, mayChange }: { readonly itemId: string; readonly mayChange: boolean }) {
  const count = useMinutesLeft(useRoundTable().roundTable.splitEndsAt);
  const { act } = useAct();
  const minutes = Math.min((count ?? 0) + MORE_MINUTES, MAX_MINUTES);
  const extend = (): void =>
    void act(SplitIntoRegionsDocument, { input: { agendaItemId: itemId, minutes, onlyIfSplit: true } });
  return (
    <>
      {count !== null && (
        <p className="split-time" role="timer" aria-live="off">
          {count > 0 && <b className="number">{number(count)}</b>} {t("split.minutesLeft", { count })}
        </p>
      )}
      {mayChange && (
        <button type="button" className="button is-small" onClick={extend}>
          {t("split.moreMinutes", { count: MORE_MINUTES })}
        </button>
      )}
    </>
  );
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
