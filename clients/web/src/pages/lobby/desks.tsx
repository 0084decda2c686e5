import { useEffect } from "react";
import { Link } from "wouter";
import { OwnTranslationDesksDocument } from "../../api/generated/translation-desk.js";
import { locale, t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";

/** The desks of a translator. `ids`: their round tables. */
export function Desks({ ids }: { readonly ids: readonly string[] }) {
  const [{ data, error }, execute] = useQuery({ query: OwnTranslationDesksDocument, variables: { locale: locale() } });
  const key = ids.join();
  useEffect(() => execute({ requestPolicy: "network-only" }), [execute, key]);
  if (!data) return <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />;
  return (
    <ul className="lobby-tables" aria-label={t("lobby.desks")}>
      {data.translationDesks
        .filter(({ roundTableId }) => ids.includes(roundTableId))
        .map(({ roundTableId, title, isOver }) => (
          <li key={roundTableId}>
            <Link href={`/desk/${roundTableId}`} className="lobby-table">
              <span className="lobby-marks">
                {isOver && <span className="state-mark">{t("tableState.CLOSED")}</span>}
              </span>
              <strong dir="auto">{title}</strong>
              <span className="lobby-item" />
              <span className="lobby-enter">
                {t("lobby.asTranslator")}
                <Icon name="forward" />
              </span>
            </Link>
          </li>
        ))}
    </ul>
  );
}
