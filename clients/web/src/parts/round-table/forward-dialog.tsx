import { useState } from "react";
import { ForwardingTargetsDocument, WebForwardRecommendationDocument } from "../../api/generated/forward.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../forms/action.js";
import { Dialog } from "../forms/dialog.js";
import { ItemChoice } from "./item-choice.js";
import { Loading } from "../frame/loading.js";
import { Problem } from "../problem.js";
import { useQuery } from "../requests/use-query.js";

interface ForwardDialogProps {
  readonly text: { readonly id: string; readonly title: string };
  readonly onClose: () => void;
}

/** Asks under which item of the plenary an adopted text belongs. It suggests only the sole item, or the one with the same title. */
export function ForwardDialog({ text, onClose }: ForwardDialogProps) {
  const [{ data, error }, execute] = useQuery({
    query: ForwardingTargetsDocument,
    variables: { id: text.id, locale: locale() },
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const forward = useAction(WebForwardRecommendationDocument);
  const [picked, choose] = useState<string | null>(null);
  const items = data?.recommendation?.forwardingTargets?.map((one) => ({ ...one, id: one.agendaItemId }));
  const fitting =
    items?.length === 1 ? items : items?.filter(({ title }) => title === data?.recommendation?.agendaItem.title);
  const chosen = picked ?? (fitting?.length === 1 ? fitting[0]!.id : null);
  const isChosen = items?.some(({ id }) => id === chosen);
  const run = async (): Promise<void> => {
    const input = {
      recommendationId: text.id,
      agendaItemId: chosen,
      idempotencyKey: forward.key(),
    };
    const outcome = await forward.run({ input });
    if (outcome?.kind === "done") onClose();
    else if (outcome?.kind === "refused") reload();
  };
  return (
    <Dialog
      title={t("forward.question", { title: text.title })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button
            type="button"
            className="button is-main"
            disabled={forward.isBusy || !isChosen}
            onClick={() => void run()}
          >
            {t("forward.send")}
          </button>
        </>
      }
    >
      {!data && <Loading error={error} retry={reload} />}
      {data && !items && <p className="notice is-warning">{t("forward.notAdopted")}</p>}
      {items?.length === 0 && <p className="notice is-warning">{t("forward.noItem")}</p>}
      {items && items.length > 0 && <ItemChoice items={items} chosen={chosen} onChoose={choose} />}
      <p>{t("forward.words")}</p>
      <Problem message={forward.problem} />
    </Dialog>
  );
}
