import { useState } from "react";
import { DelegateTextChangesDocument } from "../../api/generated/delegate.js";
import { ofText } from "../../live/event-subjects.js";
import type { DelegateTextChangesQuery } from "../../api/generated/types.js";
import { useTimes } from "../../parts/app-context.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Select } from "../../parts/forms/select.js";
import { LONG_SPREAD } from "../../live/round-table-feed.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { Pieces } from "../../parts/text/pieces.js";
import { t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import type { Text } from "../../features/delegation/text-query.js";

type Change = NonNullable<DelegateTextChangesQuery["recommendation"]>["currentVersion"]["diff"][number];

/** The changes to a text since a chosen version. */
export function Changes({ text }: { readonly text: Text }) {
  const former = text.versions.filter(({ number }) => number < text.currentVersion.number);
  const [since, setSince] = useState<number | null>(null);
  const times = useTimes();
  if (former.length === 0) return null;
  return (
    <section className="panel stack" aria-labelledby="changes">
      <h2 id="changes">{t("delegate.changes.title")}</h2>
      <label>
        {t("delegate.changes.since")}
        <Select
          value={String(since ?? "")}
          options={[
            { value: "", label: t("delegate.changes.choose") },
            ...former.toReversed().map(({ number, createdAt }) => ({
              value: String(number),
              label: t("delegate.changes.version", { number, at: times.moment(createdAt) }),
            })),
          ]}
          onChoose={(chosen) => setSince(chosen ? Number(chosen) : null)}
        />
      </label>
      {since !== null && <Since id={text.id} since={since} />}
    </section>
  );
}

function Since({ id, since }: { readonly id: string; readonly since: number }) {
  const { data, error, refetch } = useRoundTableQuery(
    DelegateTextChangesDocument,
    { id, since },
    { changedBy: ofText(id, /^RecommendationRevised/), spread: LONG_SPREAD },
  );
  const version = data?.recommendation?.currentVersion;
  if (!version) return <Loading error={error} retry={refetch} />;
  const changes = version.diff.filter(({ change, isMoved }) => change !== "UNCHANGED" || isMoved);
  if (changes.length === 0) return <p className="quiet">{t("changes.none")}</p>;
  return (
    <ol className="changes">
      {changes.map((change) => (
        <Changed key={change.paragraph.paragraphId} change={change} lang={version.originalLocale.toLowerCase()} />
      ))}
    </ol>
  );
}

function Changed({ change: { change, paragraph, pieces }, lang }: { readonly change: Change; readonly lang: string }) {
  return (
    <li>
      <p className="quiet">
        {paragraph.number
          ? t("delegate.changes.paragraph", { number: paragraph.number })
          : t(paragraph.kind === "PREAMBULAR" ? "delegate.changes.preamble" : "paragraph.unnumbered")}{" "}
        · {enumLabel("changes", change)}
      </p>
      <p dir="auto" lang={lang}>
        <Pieces pieces={pieces} />
      </p>
    </li>
  );
}
