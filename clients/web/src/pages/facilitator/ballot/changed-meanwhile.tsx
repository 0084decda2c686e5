import type { ReactNode } from "react";
import { FacilitatorTextChangesDocument } from "../../../api/generated/facilitator.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { ofText } from "../../../live/event-subjects.js";
import { t } from "../../../messages/messages.js";
import { Changes } from "../../../parts/text/pieces.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { useCurrentText } from "./ballot-terms.js";

/**
 * For a dialog that opens a ballot, and covers the text. Returns what has changed since the dialog was opened, and the version
 * that the chair has thereby seen. The server opens no ballot on another one.
 */
export function useChangedMeanwhile(text: TextDetails): { readonly notice: ReactNode; readonly seenVersion: number } {
  const { number: since } = text.currentVersion;
  const current = useCurrentText(text);
  const pause = current.currentVersion.number <= since;
  const changedBy = ofText(text.id, /^RecommendationRevised/);
  const { data } = useRoundTableQuery(FacilitatorTextChangesDocument, { id: text.id, since }, { changedBy, pause });
  const version = pause ? undefined : data?.recommendation?.currentVersion;
  const notice = version && (
    <div className="notice is-warning" role="alert">
      <p>{t("opening.changed")}</p>
      {current.title !== text.title && <p dir="auto">{current.title}</p>}
      <Changes changes={version.diff} />
    </div>
  );
  return { notice, seenVersion: version?.number ?? since };
}
