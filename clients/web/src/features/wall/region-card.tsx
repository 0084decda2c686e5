import { useId, useMemo } from "react";
import { Link } from "wouter";
import { LiveRegionalSittingDocument, LiveRegionDocument } from "../../api/generated/regions.js";
import type { LiveRegionSubscription } from "../../api/generated/types.js";
import { Store } from "../../live/stores.js";
import { uncachedSubscribe } from "../../live/uncached-subscribe.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/loading.js";
import { useStore } from "../../parts/use-store.js";
import { type Stage, STAGES } from "../chair/stage.js";
import { CardContent } from "./card-content.js";
import { CardHead } from "./card-head.js";
import { cardOf, finishedStagesOf, type Region, stageOfCard } from "./card.js";
import { LeadDialog } from "./lead-dialog.js";

interface RegionCardProps {
  readonly id: string;
  readonly isSplit: boolean;
  readonly mayAppoint: boolean;
}

/** One region on the wall. The server sends only what the viewer may read there. */
export function RegionCard({ id, isSplit, mayAppoint }: RegionCardProps) {
  const { api } = useApp();
  const heading = useId();
  const store = useMemo(() => {
    const query = isSplit ? LiveRegionDocument : LiveRegionalSittingDocument;
    return new Store<LiveRegionSubscription>({
      subscription: { subscribe: uncachedSubscribe(api), query, variables: { id, locale: locale() } },
    });
  }, [api, id, isSplit]);
  const { data, error, isBehind, ended } = useStore(store);
  const region = data?.table;
  if (!region)
    return (
      <div className="wall-card is-loading">
        <Loading error={error} retry={store.reload} />
      </div>
    );
  const name = region.region?.name ?? region.title;
  const card = cardOf(region, isSplit);
  return (
    <section className="wall-card" aria-labelledby={heading} data-card={card.kind}>
      <h2 id={heading} dir="auto">
        {name}
      </h2>
      <Steps stage={stageOfCard(card)} finished={finishedStagesOf(card, region)} />
      {(isBehind || ended) && (
        <p className="notice is-warning" role="status">
          {t("connection.outdated")}
        </p>
      )}
      <CardHead card={card} region={region} />
      <div className="wall-content">
        <CardContent card={card} isSplit={isSplit} />
      </div>
      <footer>
        <Leads id={id} name={name} region={region} mayAppoint={mayAppoint} />
        <Link
          className="button is-small is-plain"
          href={`/table/${id}`}
          aria-label={t("glance.enter", { table: name })}
        >
          {t("wall.enter")} <Icon name="forward" />
        </Link>
      </footer>
    </section>
  );
}

function Steps({ stage, finished }: { readonly stage: Stage | null; readonly finished: readonly Stage[] }) {
  return (
    <ol className="wall-steps" aria-label={t("stage.title")}>
      {STAGES.map((one) => (
        <li key={one} aria-current={one === stage && "step"} data-finished={finished.includes(one) || undefined}>
          {t(`stage.${one}`)}
        </li>
      ))}
    </ol>
  );
}

function Leads(props: Omit<RegionCardProps, "isSplit"> & { readonly name: string; readonly region: Region }) {
  const { id, name, region, mayAppoint } = props;
  const openDialog = useDialogs();
  const chairs = region.appointments.filter(({ role }) => role === "FACILITATOR");
  const leads = chairs.length > 0 ? chairs : region.appointments.filter(({ role }) => role === "VICE_CHAIR");
  const names = leads.map(({ participation }) => participation.delegation?.name ?? participation.displayName);
  const words = names.length > 0 ? t("wall.ledBy", { names: list(names) }) : null;
  if (!mayAppoint || chairs.length > 0) return <p className="small quiet">{words}</p>;
  const choose = (): void => openDialog((close) => <LeadDialog id={id} name={name} onClose={close} />);
  return (
    <button type="button" className="button is-small is-plain" onClick={choose}>
      {words ?? t("wall.chooseLead")}
      <span className="unseen"> ({name})</span>
    </button>
  );
}
