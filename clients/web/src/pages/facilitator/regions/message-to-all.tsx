import type { FormEvent } from "react";
import {
  SecretariatMakeAnnouncementDocument,
  SecretariatWithdrawAnnouncementDocument,
} from "../../../api/generated/notices.js";
import { MessagesToRegionsDocument } from "../../../api/generated/regions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { writingLanguage } from "../../../features/chair/writing-language.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Menu } from "../../../parts/menu.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";

/** Announcements have no events, and another laptop can send or withdraw one. */
const POLL_SECONDS = 5;

/** An announcement to the whole conference that ends with the split, in one line. Those that stand are beside it. */
export function MessageToAll() {
  const { roundTable } = useRoundTable();
  const { report } = useAct();
  const make = useAction(SecretariatMakeAnnouncementDocument);
  const conferenceId = roundTable.conference.id;
  const draft = useDraft(`message to regions ${conferenceId}`);
  const variables = { id: conferenceId, locale: locale() };
  const { data, reload } = usePolledQuery(MessagesToRegionsDocument, variables, POLL_SECONDS);
  const standing = data?.conference?.announcements?.filter((sent) => sent.endsWithSplit && !sent.withdrawnAt) ?? [];
  const send = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const text = draft.text.trim();
    if (text === "") return;
    const texts = [{ locale: writingLanguage(roundTable), text }];
    const outcome = await make.run({ input: { conferenceId, texts, endsWithSplit: true, idempotencyKey: draft.key } });
    if (outcome?.kind !== "done") return;
    draft.remove();
    reload();
    report(t("split.messageSent"), null);
  };
  return (
    <>
      <form className="split-message" onSubmit={(event) => void send(event)}>
        <LimitedInput
          limit={500}
          dir="auto"
          autoComplete="off"
          aria-label={t("split.message")}
          placeholder={t("split.message")}
          value={draft.text}
          onChange={({ target }) => draft.write(target.value)}
        />
        <button type="submit" className="button" aria-disabled={make.isBusy}>
          {t("split.sendMessage")}
        </button>
        <Problem message={make.problem} />
      </form>
      {standing.length > 0 && <Standing messages={standing} />}
    </>
  );
}

/** `messages`: the newest first. */
function Standing({ messages }: { readonly messages: readonly { readonly id: string; readonly text: string }[] }) {
  const { act, report } = useAct();
  const withdraw = async (announcementId: string): Promise<void> => {
    if (!(await act(SecretariatWithdrawAnnouncementDocument, { input: { announcementId } }))) return;
    report(t("split.messageWithdrawn"), null);
    // This menu goes with its last message.
    document.querySelector<HTMLElement>(".split-message input")?.focus();
  };
  return (
    <Menu className="split-standing" label={t("split.standing", { text: messages[0]!.text })}>
      {() =>
        messages.map(({ id, text }) => (
          <p key={id}>
            <bdi id={`message-${id}`}>{text}</bdi>
            <button
              type="button"
              className="button is-small"
              aria-describedby={`message-${id}`}
              onClick={() => void withdraw(id)}
            >
              {t("split.withdrawMessage")}
            </button>
          </p>
        ))
      }
    </Menu>
  );
}
