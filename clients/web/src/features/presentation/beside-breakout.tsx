import { useState } from "react";
import { t } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { About } from "./about.js";
import { type ChairProps, Controls } from "./chair.js";
import { usePresentation } from "./use-presentation.js";

/** The presentation of an item whose breakout fills the chair's page. It is one line until it is opened. */
export function BesideBreakout({ id, mayPreside }: ChairProps) {
  const { presentation, error, refetch } = usePresentation(id, 0, useFeed());
  const [isOpen, setOpen] = useState(false);
  const isInHall = Boolean(presentation?.shownQuestion ?? presentation?.polls.some(({ state }) => state === "OPEN"));
  return (
    <section className="presentation stack" aria-label={t("presentation.beside.title")}>
      <p className="board-notice">
        <button type="button" className="button is-small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {t("presentation.beside.title")} <Icon name="down" />
        </button>
        {isInHall && <span className="state-mark">{t("presentation.beside.inHall")}</span>}
      </p>
      {isOpen && !presentation && <Loading error={error} retry={refetch} />}
      {isOpen && presentation && (
        <>
          <About presentation={presentation} title={presentation.agendaItem.title} />
          <Controls presentation={presentation} mayPreside={mayPreside} />
        </>
      )}
    </section>
  );
}
