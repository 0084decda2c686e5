import "./split.css";
import { useEffect, useRef } from "react";
import { Link } from "wouter";
import { BringEverybodyBackDocument, RegionsBeforeReturnDocument } from "../../../api/generated/regions.js";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { useFeed } from "../../../parts/app-context.js";
import { type Closable, FormDialog } from "../../../parts/form-dialog.js";
import { Loading } from "../../../parts/loading.js";
import { usePolledQuery } from "../../../parts/use-polled-query.js";
import { useWithdrawMessages } from "./message-to-all.js";
import { type Copy, obstacleIn, resultsOf, unfinishedIn } from "./unfinished.js";

/** Lists what is unfinished first, then what comes back. The regions go on working, so it asks again every two seconds. */
export default function ReturnDialog({ itemId, onClose }: { readonly itemId: string } & Closable) {
  const { roundTable, goTo } = useRoundTable();
  const { close } = usePanel();
  const feed = useFeed();
  const report = useReportChange();
  const withdrawMessages = useWithdrawMessages();
  const { data, error, reload } = usePolledQuery(RegionsBeforeReturnDocument, { id: itemId, locale: locale() }, 2);
  const action = useAction(BringEverybodyBackDocument);
  const isOver = roundTable.splitItem?.id !== itemId;
  useEffect(() => void (isOver && onClose()), [isOver, onClose]);
  const all = data?.node?.__typename === "AgendaItem" ? data.node.regionalItems : undefined;
  const copies = all?.filter(({ id, roundTable: { splitItem } }) => splitItem?.id === id);
  // A refusal goes with its cause.
  const obstacles = copies?.map(obstacleIn).filter(Boolean).join() ?? "";
  const lastObstacles = useRef(obstacles);
  useEffect(() => {
    if (action.problem && lastObstacles.current && lastObstacles.current !== obstacles) action.reset();
    lastObstacles.current = obstacles;
  });
  const send = async (): Promise<null> => {
    if (!copies || (await action.run({ input: { agendaItemId: itemId } }))?.kind !== "done") return null;
    void withdrawMessages();
    report(t("return.done"), null);
    close();
    goTo({});
    feed.restart(); // the dialog closes with the new state, so that no step in between can be pressed
    return null;
  };
  return (
    <FormDialog
      title={t("split.bringBack")}
      label={t("split.bringBack")}
      action={action}
      onSend={send}
      onClose={onClose}
    >
      {copies ? <Regions copies={copies} /> : <Loading error={error} retry={reload} />}
    </FormDialog>
  );
}

const nameOf = ({ roundTable: { region, title } }: Copy): string => region?.name ?? title;

function Regions({ copies }: { readonly copies: readonly Copy[] }) {
  const unfinished = copies.filter((copy) => unfinishedIn(copy).length > 0);
  const finished = copies.filter((copy) => resultsOf(copy).length > 0);
  return (
    <>
      {copies.map((copy) => (
        <Voting key={copy.id} copy={copy} />
      ))}
      {unfinished.length > 0 && (
        <section className="notice is-warning return-list">
          <h3>{t("return.unfinished")}</h3>
          <ul>
            {unfinished.map((copy) => (
              <li key={copy.id}>
                <b dir="auto">{nameOf(copy)}</b> {unfinishedIn(copy).join(" ")}
              </li>
            ))}
          </ul>
          <p className="small">{t("return.stays")}</p>
        </section>
      )}
      <section className="return-list">
        <h3>{t(finished.length > 0 ? "return.results" : "return.noResults")}</h3>
        <ul>
          {finished.map((copy) => (
            <li key={copy.id}>
              <b dir="auto">{nameOf(copy)}</b> {list(resultsOf(copy))}
            </li>
          ))}
        </ul>
      </section>
      <p className="small quiet">{t("return.words")}</p>
    </>
  );
}

/** A vote keeps everybody waiting, so this leads to it. */
function Voting({ copy }: { readonly copy: Copy }) {
  const obstacle = obstacleIn(copy);
  if (!obstacle) return null;
  const name = nameOf(copy);
  return (
    <p className="notice is-wrong return-voting">
      {t(obstacle, { name })}
      <Link className="button is-small" href={`/table/${copy.roundTable.id}`}>
        {t("glance.enter", { table: name })}
      </Link>
    </p>
  );
}
