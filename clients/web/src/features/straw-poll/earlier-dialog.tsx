import { useId, useState } from "react";
import { ItemStrawPollsDocument } from "../../api/generated/straw-polls.js";
import { locale, t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { Answers } from "./answers.js";
import { CorrectionButtons } from "./correction-buttons.js";
import { Question } from "./parts.js";
import { useStrawPoll } from "./use-straw-poll.js";

/** The closed straw polls of an agenda item, the newest first. The answers are loaded for the chosen one only. */
export function EarlierDialog({
  agendaItemId,
  onClose,
}: {
  readonly agendaItemId: string;
  readonly onClose: () => void;
}) {
  const times = useTimes();
  const [{ data, error }, refetch] = useQuery({
    query: ItemStrawPollsDocument,
    variables: { id: agendaItemId, locale: locale() },
    requestPolicy: "network-only",
  });
  const [chosenId, choose] = useState<string>();
  const all = data?.node && "strawPolls" in data.node ? data.node.strawPolls : [];
  const polls = all.filter(({ closedAt }) => closedAt !== null).toReversed();
  const id = chosenId ?? polls[0]?.id;
  return (
    <Dialog
      title={t("strawPoll.earlier")}
      onClose={onClose}
      wide
      actions={
        <button type="button" className="button" onClick={onClose}>
          {t("page.close")}
        </button>
      }
    >
      {!data && <Loading error={error} retry={() => refetch({ requestPolicy: "network-only" })} />}
      {data && !id && <p>{t("strawPoll.none")}</p>}
      {id && (
        <>
          <select aria-label={t("strawPoll.question")} value={id} onChange={({ target }) => choose(target.value)}>
            {polls.map(({ id: one, openedAt, paragraphNumber: number, question }) => (
              <option key={one} value={one}>
                {[times.clock(openedAt), number && t("strawPoll.paragraph", { number }), question]
                  .filter(Boolean)
                  .join(" · ")}
              </option>
            ))}
          </select>
          <Earlier id={id} key={id} />
        </>
      )}
    </Dialog>
  );
}

function Earlier({ id }: { readonly id: string }) {
  const { seats } = useRoundTable().roundTable;
  const { poll, error, store } = useStrawPoll(id);
  const heading = useId();
  if (!poll) return <Loading error={error} retry={store.reload} />;
  return (
    <div className="straw-poll">
      <Question poll={poll} headingId={heading} />
      <p className="straw-steps">
        <CorrectionButtons poll={poll} />
      </p>
      {!poll.isDiscarded && <Answers poll={poll} seats={seats} />}
    </div>
  );
}
