import { useEffect } from "react";
import { HomeResultsDocument } from "../../api/generated/lobby.js";
import { DownloadButton } from "../../features/files/download-button.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { LinkRow } from "../../parts/link-list.js";
import { Loading } from "../../parts/frame/loading.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import type { Conference } from "./types.js";

interface AgreedProps {
  readonly conference: Conference;
  /** Grows whenever the home page is loaded again. */
  readonly reloadCount: number;
}

/** The texts that the conference has adopted, with the conclusions and the report as files. */
export function Agreed({ conference: { id }, reloadCount }: AgreedProps) {
  const { data, error, reload } = usePolledQuery(HomeResultsDocument, { id, locale: locale() }, 0);
  useEffect(() => void (reloadCount > 0 && reload()), [reloadCount, reload]);
  if (!data?.conference) return <Loading error={error} retry={reload} />;
  const { conclusionsDocument, provisionalConclusions, files, roundTables } = data.conference;
  const isPublished = Boolean(conclusionsDocument?.publishedAt);
  const items = (isPublished ? conclusionsDocument : provisionalConclusions)?.items ?? [];
  const plenary = roundTables.find(({ kind, state }) => kind === "PLENARY" && state === "CLOSED");
  return (
    <section className="home-agreed" aria-labelledby="home-agreed">
      <h2 id="home-agreed">{t("home.agreed")}</h2>
      {items.length === 0 && <p className="quiet">{t("conclusionsDocument.notPublishedWords")}</p>}
      <ul className="link-list">
        {items.map(({ number, title, recommendation: text }) => (
          <LinkRow
            key={number}
            href={
              isPublished || !text
                ? `/conference/${id}/conclusions#text-${number}`
                : `/table/${text.roundTable.id}/text/${text.id}`
            }
            icon="check"
            title={title}
          >
            {list(text?.originRegions.map(({ name }) => name) ?? [])}
          </LinkRow>
        ))}
      </ul>
      <div className="home-downloads">
        <DownloadButton className="button" files={files.filter(({ kind }) => kind === "CONCLUSIONS")}>
          <Icon name="download" />
          {t("lobby.conclusions")}
        </DownloadButton>
        <DownloadButton className="button" files={plenary?.reportFiles ?? []}>
          <Icon name="download" />
          {t("aftermath.report")}
        </DownloadButton>
      </div>
    </section>
  );
}
