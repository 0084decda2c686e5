import "./mail.css";
import { useState } from "react";
import { Link } from "wouter";
import {
  SecretariatMailDocument,
  SecretariatSendInvitationsDocument,
  SecretariatSendRemindersDocument,
} from "../../../api/generated/mail.js";
import type { RecipientStatus } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useTimes } from "../../../parts/app-context.js";
import { Confirmation } from "../../../parts/forms/confirmation.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { isDemo } from "../../../parts/demo-visit.js";
import { type Counts, Recipients, REFRESH_SECONDS } from "./recipients.js";
import { ToOverview } from "../../../parts/frame/to-overview.js";
import { InvitationNote, useInvitationNote } from "./invitation-note.js";
import { DemoMails } from "./demo-mails.js";

/** Addresses, invitations and reminders, on the secretariat page. */
export function Mail({ id, path }: { readonly id: string; readonly path: string }) {
  return isDemo && path === "demo" ? <DemoMails id={id} /> : <MailDesk id={id} />;
}

function MailDesk({ id }: { readonly id: string }) {
  const { data, error, reload } = usePolledQuery(SecretariatMailDocument, { id }, REFRESH_SECONDS);
  const times = useTimes();
  const conference = data?.conference;
  if (!conference?.mailRecipientCounts) return <LoadingContent error={error} retry={reload} />;
  const { hasMail, workingLanguages, mailRecipientCounts, mailPause, demoMails } = conference;
  const counts = Object.fromEntries(mailRecipientCounts.map(({ status, count }) => [status, count])) as Counts;
  return (
    <>
      <h1>{t("desk.mail")}</h1>
      <p>{t("mail.about")}</p>
      {!hasMail && (
        <p className="notice is-warning">
          {t("mail.off")} <Link href={`/conference/${id}/badges`}>{t("desk.badges")}</Link>
        </p>
      )}
      {mailPause && (
        <p className="notice is-warning" role="status">
          {t(`mail.pause.${mailPause.reason}`)} {t("mail.pauseWords")}{" "}
          {t("mail.nextAttempt", { at: times.moment(mailPause.nextAttemptAt) })}
        </p>
      )}
      {demoMails && (
        <p className="notice">
          {t("mail.demo.words")}{" "}
          <Link href={`/conference/${id}/mail/demo`}>{t("mail.demo.open", { count: demoMails.length })}</Link>
        </p>
      )}
      {hasMail && (
        <Sending id={id} counts={counts} dueReminderCount={conference.dueReminderCount ?? 0} reload={reload} />
      )}
      <Recipients
        conferenceId={id}
        counts={counts}
        hasMail={hasMail}
        defaultLanguage={workingLanguages.includes("EN") ? "EN" : workingLanguages[0]!}
        onChanged={reload}
      />
    </>
  );
}

interface SendingProps {
  readonly id: string;
  readonly counts: Counts;
  readonly dueReminderCount: number;
  readonly reload: () => void;
}

/** The buttons that send mails to many people. */
function Sending({ id: conferenceId, counts, dueReminderCount, reload }: SendingProps) {
  const invite = useAction(SecretariatSendInvitationsDocument);
  const remind = useAction(SecretariatSendRemindersDocument);
  const { text: note } = useInvitationNote(conferenceId);
  const [question, setQuestion] = useState<"remind" | "restore" | "NOT_INVITED" | "FAILED" | null>(null);
  const [news, setNews] = useState("");
  const finish = (message: string | null): void => {
    setNews(message ?? "");
    if (message) setQuestion(null);
    reload();
  };
  const inviteAll = async (status: RecipientStatus): Promise<void> => {
    const idempotencyKey = `${invite.key()} ${status}`;
    const outcome = await invite.run({ input: { conferenceId, status, note, idempotencyKey } });
    finish(outcome?.kind === "done" ? t("mail.invited", { count: outcome.success.queuedCount }) : null);
  };
  const remindAll = async (): Promise<void> => {
    const outcome = await remind.run({ input: { conferenceId, idempotencyKey: remind.key() } });
    finish(outcome?.kind === "done" ? t("mail.reminded", { count: outcome.success.queuedCount }) : null);
  };
  const button = (
    status: Exclude<RecipientStatus, "NO_ADDRESS" | "WAITING" | "LEFT">,
    onClick: () => void,
    count = counts[status],
  ) =>
    count > 0 && (
      <button
        type="button"
        className={status === "NOT_INVITED" && !question ? "button is-main" : "button"}
        disabled={invite.isBusy}
        onClick={onClick}
      >
        {t(`mail.send.${status}`, { count })}
      </button>
    );
  const cancel = (): void => setQuestion(null);
  return (
    <div className="mail-sending">
      <InvitationNote conferenceId={conferenceId} />
      <div className="desk-buttons">
        {button("NOT_INVITED", () => setQuestion("NOT_INVITED"))}
        {news && counts.NOT_INVITED === 0 && <ToOverview conferenceId={conferenceId} />}
        {button("DELIVERED", () => setQuestion("remind"), dueReminderCount)}
        {button("FAILED", () => setQuestion("FAILED"))}
        {button("ACCESS_ENDED", () => setQuestion("restore"))}
      </div>
      {question === "remind" && (
        <Confirmation label={t("mail.remind")} action={remind} onCancel={cancel} onConfirm={() => void remindAll()}>
          {t("mail.remindWords")}
        </Confirmation>
      )}
      {(question === "NOT_INVITED" || question === "FAILED") && (
        <Confirmation
          label={t("mail.inviteNow")}
          isNextStep
          action={invite}
          onCancel={cancel}
          onConfirm={() => void inviteAll(question)}
        >
          {t("mail.inviteWords")}
        </Confirmation>
      )}
      {question === "restore" && (
        <Confirmation
          label={t("mail.restore")}
          action={invite}
          onCancel={cancel}
          onConfirm={() => void inviteAll("ACCESS_ENDED")}
        >
          {t("mail.restoreWords")}
        </Confirmation>
      )}
      <p role="status">{news}</p>
      {counts.NO_ADDRESS > 0 && (
        <p className="quiet">
          {t("mail.withoutAddress", { count: counts.NO_ADDRESS })}{" "}
          <Link href={`/conference/${conferenceId}/list`}>{t("desk.list")}</Link>
        </p>
      )}
    </div>
  );
}
