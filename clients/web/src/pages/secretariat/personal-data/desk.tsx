import "./personal-data.css";
import { useState } from "react";
import { PersonalDataRecordsDocument } from "../../../api/generated/personal-data.js";
import type { PersonalDataRecordsQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { People } from "./people.js";
import { type TextFilter, Texts } from "./texts.js";

type Records = NonNullable<NonNullable<PersonalDataRecordsQuery["conference"]>["personalDataRecords"]>;

/** The secretariat corrects names, anonymises people and erases texts. */
export function PersonalDataDesk({ id }: { readonly id: string }) {
  const [filter, setFilter] = useState<TextFilter | null>(null);
  const [{ data, error }, execute] = useQuery({
    query: PersonalDataRecordsDocument,
    variables: { id },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const records = data?.conference?.personalDataRecords;
  return (
    <div className="personal-data">
      <h1>{t("desk.personalData")}</h1>
      <p>{t("privacy.deskWords")}</p>
      <People conferenceId={id} onShowTexts={setFilter} onChanged={reload} />
      <Texts conferenceId={id} filter={filter} onFilter={setFilter} onErased={reload} />
      <section className="panel desk-part" aria-labelledby="privacy-records">
        <h2 id="privacy-records">{t("privacy.records")}</h2>
        {records ? <RecordList records={records} /> : <Loading error={error} retry={reload} />}
      </section>
    </div>
  );
}

function RecordList({ records: { nodes, totalCount } }: { readonly records: Records }) {
  const times = useTimes();
  return (
    <>
      <p className="quiet">{t("privacy.recordCount", { count: totalCount, shown: nodes.length })}</p>
      <ul>
        {nodes.map(({ kind, subjectId, recordedAt, recordedBy }) => (
          <li key={`${subjectId} ${recordedAt}`}>
            <span>
              {t(`privacy.${kind}`)} <bdi className="small quiet">{subjectId}</bdi>
            </span>
            <span className="small quiet">
              <bdi>{recordedBy?.displayName ?? t("privacy.inOriginal")}</bdi> · {times.moment(recordedAt)}
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}
