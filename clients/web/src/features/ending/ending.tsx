import { useState } from "react";
import { EndingTextDocument } from "../../api/generated/ending.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { locale, t } from "../../messages/messages.js";
import { Mark } from "../../parts/ballot/mark.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { changesCorrigenda } from "../corrigenda/text-corrigenda.js";
import { About } from "../presentation/about.js";
import { usePresentedItems } from "../presentation/use-presented-items.js";
import { regionsOf } from "../../parts/text/regions-of.js";
import { resultOf, type Text } from "./agreed.js";
import { AdoptedWording, NotAgreed, RankedTopics, Seal } from "./ending-parts.js";
import { shortWordingOf, useAgreed } from "./use-agreed.js";

interface EndingProps {
  readonly roundTableId: string;
  /** Makes the title of each adopted text a button. */
  readonly onOpenText?: ((textId: string) => void) | undefined;
}

/** "What we agreed", with the page's `h1`. The page follows the round table's feed, and offers `useReportDownload()`. */
export function Ending({ roundTableId, onOpenText }: EndingProps) {
  const { agreed, error, refetch } = useAgreed(roundTableId);
  const count = agreed?.attendedCount ?? 0;
  const isOnlyPresented = agreed?.isAboutTexts === false && agreed.rankings.length === 0;
  return (
    <div className="ending">
      <div className="ending-banner">
        <Seal />
        <div>
          <h1 tabIndex={-1}>{t(isOnlyPresented ? "ending.presentedTitle" : "ending.title")}</h1>
          <p>
            {t("ending.ended")} {count > 0 && t("ending.tookPart", { count })}
          </p>
        </div>
      </div>
      {agreed ? (
        <div className="ending-columns">
          <section className="ending-texts">
            {!agreed.isAboutTexts && <Presented ids={agreed.presentedIds} />}
            {agreed.isAboutTexts && <h2>{t("ending.adopted")}</h2>}
            {agreed.adopted.map((text) => (
              <AdoptedCard key={text.id} text={text} onOpenText={onOpenText} />
            ))}
            <NotAgreed agreed={agreed} />
            {agreed.isAboutTexts && <Presented ids={agreed.presentedIds} />}
          </section>
          {agreed.rankings.length > 0 && (
            <section className="ending-priorities">
              <h2>{t("ending.priorities")}</h2>
              {agreed.rankings.map((ranking) => (
                <RankedTopics key={ranking.id} ranking={ranking} />
              ))}
            </section>
          )}
        </div>
      ) : (
        <Loading error={error} retry={refetch} />
      )}
    </div>
  );
}

function Presented({ ids }: { readonly ids: readonly string[] }) {
  const { items, error, refetch } = usePresentedItems(ids.length > 0);
  if (ids.length === 0) return null;
  return (
    <>
      <h2>{t("ending.presentations")}</h2>
      {!items && <Loading error={error} retry={refetch} />}
      {items
        ?.filter(({ id }) => ids.includes(id))
        .map(({ id, title, presentation }) => (
          <article key={id} className="ending-card">
            <h3 dir="auto">{title}</h3>
            {presentation && <About presentation={presentation} title={title} />}
          </article>
        ))}
    </>
  );
}

function AdoptedCard({ text, onOpenText }: Pick<EndingProps, "onOpenText"> & { readonly text: Text }) {
  const wording = shortWordingOf(text);
  const title = <bdi>{text.title}</bdi>;
  return (
    <article className="ending-card">
      <div className="ending-card-head">
        <h3>
          <Mark kind="FOR" />
          {onOpenText ? (
            <button type="button" onClick={() => onOpenText(text.id)}>
              {title} <Icon name="forward" />
            </button>
          ) : (
            title
          )}
        </h3>
        <p className="ending-note">{resultOf(text)}</p>
      </div>
      {text.originRegions.length > 0 && <p className="ending-origin">{t("ending.from", { names: regionsOf(text) })}</p>}
      {wording ? <AdoptedWording wording={wording} /> : <LongWording id={text.id} />}
    </article>
  );
}

/** Loads a long text only for those who open it. */
function LongWording({ id }: { readonly id: string }) {
  const [isOpen, setOpen] = useState(false);
  const { data, error, refetch } = useRoundTableQuery(
    EndingTextDocument,
    { id, locale: locale() },
    { pause: !isOpen, changedBy: changesCorrigenda(id), spread: SHORT_SPREAD },
  );
  const wording = data?.recommendation?.correctedText;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t("ending.wholeText")}</summary>
      {isOpen && (wording ? <AdoptedWording wording={wording} /> : <Loading error={error} retry={refetch} />)}
    </details>
  );
}
