import { useState } from "react";
import { FacilitatorTextChangesDocument } from "../../../api/generated/facilitator.js";
import { useTimes } from "../../../parts/app-context.js";
import { Changes } from "../../../parts/text/pieces.js";
import { t } from "../../../messages/messages.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useQuery } from "../../../parts/requests/use-query.js";

/** The earlier versions, and the changes since the chosen one. */
export function Versions({ text }: { readonly text: TextDetails }) {
  const times = useTimes();
  const [since, setSince] = useState<number | null>(null);
  const { number } = text.currentVersion;
  const [{ data }] = useQuery({
    query: FacilitatorTextChangesDocument,
    variables: { id: text.id, since: since ?? 1 },
    pause: since === null,
    requestPolicy: "network-only",
  });
  if (number === 1) return null;
  const changes = data?.recommendation?.currentVersion.diff;
  return (
    <details className="versions">
      <summary>{t("versions.title", { count: number })}</summary>
      <div className="row-of-buttons">
        {text.versions
          .filter((version) => version.number < number)
          .map((version) => (
            <button
              key={version.id}
              type="button"
              className="button is-small"
              aria-pressed={since === version.number}
              onClick={() => setSince(version.number)}
            >
              {t("versions.since", {
                number: version.number,
                at: times.moment(version.createdAt),
              })}
            </button>
          ))}
      </div>
      {since !== null && changes && <Changes changes={changes} />}
    </details>
  );
}
