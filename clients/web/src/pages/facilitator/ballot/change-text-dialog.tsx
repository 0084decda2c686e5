import { useCallback, useEffect, useMemo, useState } from "react";
import { FacilitatorFocusParagraphDocument } from "../../../api/generated/facilitator-actions.js";
import { useNeeds } from "../../../features/chair/actions.js";
import { lastOnText } from "../../../features/chair/disagreement.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { endBallot } from "../../../features/chair/several-ballots.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { AloudDialog } from "../../../features/drafting/aloud-dialog.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { useDrafting } from "../../../features/drafting/use-drafting.js";
import { locale, t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf } from "../../../parts/names.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { useBallot } from "./ballot-panel.js";

/** After an objection: asks which paragraph is to change, puts it on the screens if nobody votes, and opens the amendment form. */
export function ChangeTextDialog({ text, onClose }: Closable & { readonly text: TextDetails }) {
  const { paragraphs, original } = text.currentVersion;
  const [paragraphId, choose] = useState(paragraphs.length === 1 ? paragraphs[0]!.paragraphId : null);
  const ballot = useBallot(lastOnText(text)?.id ?? null);
  const { outline, store, error } = useDrafting(text.id, null, locale());
  const desk = useMemo(() => outline && { id: outline.text.id, outline, store }, [outline, store]);
  const { act } = useAct();
  const isFree = !useNeeds().free;
  const announcing = useAnnouncing(ballot?.state === "CLOSED" ? ballot.id : null);
  useEffect(() => {
    const input = { recommendationId: text.id, paragraphId };
    if (paragraphId && isFree) void act(FacilitatorFocusParagraphDocument, { input });
    // eslint-disable-next-line react-hooks/exhaustive-deps -- Only the choice of a paragraph changes the screens.
  }, [paragraphId]);
  const objection = ballot?.objections[0];
  if (paragraphId && desk && ballot && ballot.state !== "CLOSED")
    return (
      <DeskContext value={desk}>
        <AloudDialog
          paragraphId={paragraphId}
          isOfChair={false}
          proposedBy={objection && nameOf(objection.delegation)}
          onClose={onClose}
        />
      </DeskContext>
    );
  return (
    <PlainDialog title={t("endorse.whichParagraph")} onClose={onClose}>
      {objection?.reason && (
        <p className="notice is-warning">
          <bdi>{nameOf(objection.delegation)}</bdi>: <bdi>{objection.reason}</bdi>
        </p>
      )}
      {announcing.problem ? (
        <p role="alert">
          {announcing.problem}{" "}
          <button type="button" className="button is-small" onClick={announcing.retry}>
            {t("page.tryAgain")}
          </button>
        </p>
      ) : paragraphId ? (
        <Loading error={error} retry={store.reload} />
      ) : (
        <div className="paragraph-choice">
          {paragraphs.map(({ paragraphId: id, label, text: words }, index) => (
            <button key={id} type="button" className="button" dir="auto" onClick={() => choose(id)}>
              {label} {words ?? original[index]!.text}
            </button>
          ))}
        </div>
      )}
    </PlainDialog>
  );
}

/** Announces an objection in a list, because a text takes no amendment before that. */
function useAnnouncing(id: string | null): { readonly problem: string | null; readonly retry: () => void } {
  const send = useSend();
  const [problem, setProblem] = useState<string | null>(null);
  const announce = useCallback(async (): Promise<void> => {
    setProblem(null);
    const outcome = id ? await endBallot(send, { id, state: "CLOSED" }) : null;
    if (outcome && outcome.kind !== "done") setProblem(outcome.message);
  }, [id, send]);
  useEffect(() => void announce(), [announce]);
  return { problem, retry: () => void announce() };
}
