import "../../../features/notices/notices.css";
import { useState } from "react";
import {
  SecretariatAnnouncementsDocument,
  SecretariatMakeAnnouncementDocument,
  SecretariatWithdrawAnnouncementDocument,
} from "../../../api/generated/notices.js";
import type { SecretariatAnnouncementsQuery } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { type DraftField, useDraft } from "../../../parts/forms/use-draft.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { Empty } from "../../../parts/empty.js";
import { AnnouncementText } from "../../../features/notices/notice-row.js";

type Conference = NonNullable<SecretariatAnnouncementsQuery["conference"]>;
type Locale = Conference["workingLanguages"][number];

const MAX_LENGTH = 500;

/** The secretariat makes and withdraws announcements. */
export function Announcements({ id }: { readonly id: string }) {
  const [{ data, error }, execute] = useQuery({
    query: SecretariatAnnouncementsDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const conference = data?.conference;
  return (
    <>
      <h1>{t("desk.announcements")}</h1>
      <p>{t("announcement.words")}</p>
      {conference ? <Form conference={conference} onSent={reload} /> : <Loading error={error} retry={reload} />}
      {conference?.announcements?.length === 0 && (
        <Empty title={t("announcement.none")}>{t("announcement.noneWords")}</Empty>
      )}
      {conference?.announcements?.map((one) => (
        <Made key={one.id} announcement={one} />
      ))}
    </>
  );
}

/** `onSent` is also called without a response, because the server may have made the announcement. */
function Form({ conference, onSent }: { readonly conference: Conference; readonly onSent: () => void }) {
  const { id: conferenceId, workingLanguages, roundTables } = conference;
  const make = useAction(SecretariatMakeAnnouncementDocument);
  const [problem, setProblem] = useState<string | null>(null);
  const name = `announcement ${conferenceId}`;
  // A draft for one round table must not go to everybody after a reload.
  const to = useDraft(`${name} to`);
  const drafts = {
    AR: useDraft(`${name} AR`),
    EN: useDraft(`${name} EN`),
    ES: useDraft(`${name} ES`),
    FR: useDraft(`${name} FR`),
  };
  const languages = workingLanguages.toSorted((a, b) => Number(b === locale()) - Number(a === locale()));
  const send = async (): Promise<void> => {
    const texts = languages.map((one) => ({ locale: one, text: drafts[one].text.trim() })).filter(({ text }) => text);
    const isTooLong = texts.some(({ text }) => [...text].length > MAX_LENGTH);
    if (texts.length === 0 || isTooLong)
      return setProblem(isTooLong ? t("announcement.tooLong", { maximum: MAX_LENGTH }) : t("announcement.empty"));
    setProblem(null);
    const fields = [to, ...Object.values(drafts)];
    // The keys of the drafts survive a reload. Together they must fit into 100 characters.
    const idempotencyKey = fields.map(({ key }) => key.slice(0, 16)).join("-");
    const input = { conferenceId, roundTableId: to.text || null, texts, idempotencyKey };
    const outcome = await make.run({ input });
    onSent();
    if (outcome?.kind !== "done") return;
    for (const draft of fields) draft.remove();
    announceNow(t("announcement.sent"));
  };
  return (
    <form
      className="panel desk-form"
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <label className="search">
        {t("announcement.to")}
        <select value={to.text} onChange={({ currentTarget }) => to.write(currentTarget.value)}>
          <option value="">{t("announcement.everybody")}</option>
          {roundTables.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      </label>
      <div className="announcement-fields">
        {languages.map((one) => (
          <TextField key={one} language={one} draft={drafts[one]} />
        ))}
      </div>
      <Problem message={problem ?? make.problem} />
      <button type="submit" className="button is-main" disabled={make.isBusy}>
        {t("announcement.send")}
      </button>
    </form>
  );
}

function TextField({ language, draft }: { readonly language: Locale; readonly draft: DraftField }) {
  return (
    <label>
      {t(`language.${language}`)}
      <textarea
        name={draft.name}
        rows={3}
        lang={language.toLowerCase()}
        dir={language === "AR" ? "rtl" : "ltr"}
        value={draft.text}
        aria-invalid={[...draft.text.trim()].length > MAX_LENGTH}
        onInput={({ currentTarget }) => draft.write(currentTarget.value)}
      />
    </label>
  );
}

function Made({ announcement }: { readonly announcement: NonNullable<Conference["announcements"]>[number] }) {
  const { id, madeAt, withdrawnAt, roundTable } = announcement;
  const times = useTimes();
  const withdraw = useAction(SecretariatWithdrawAnnouncementDocument);
  const [isAsking, setAsking] = useState(false);
  return (
    <article className="panel desk-part">
      <p className="small quiet">
        {times.moment(madeAt)} · <bdi>{roundTable?.title ?? t("announcement.everybody")}</bdi>
      </p>
      <AnnouncementText announcement={announcement} />
      {withdrawnAt ? (
        <p className="state-mark">{t("announcement.withdrawn")}</p>
      ) : (
        <button type="button" className="button is-small" aria-expanded={isAsking} onClick={() => setAsking(true)}>
          {t("announcement.withdraw")}
        </button>
      )}
      {!withdrawnAt && isAsking && (
        <Confirmation
          label={t("announcement.withdrawNow")}
          action={withdraw}
          onCancel={() => setAsking(false)}
          onConfirm={() => void withdraw.run({ input: { announcementId: id } })}
        >
          {t("announcement.withdrawWords")}
        </Confirmation>
      )}
    </article>
  );
}
