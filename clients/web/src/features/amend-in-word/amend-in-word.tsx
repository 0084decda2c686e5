import { lazy, Suspense, useState } from "react";
import { t } from "../../messages/messages.js";

const WordDialog = lazy(() => import("./word-dialog.js"));

/** The button of a delegation. Its dialog goes when the button goes, so that it does not hide a vote on the text. */
export function AmendInWord({ textId, onOpen }: { readonly textId: string; readonly onOpen?: (id: string) => void }) {
  const [openId, open] = useState<string | null>(null);
  const title = t("delegate.propose.inWord");
  return (
    <>
      <button type="button" className="button is-small" onClick={() => (onOpen?.(textId), open(textId))}>
        {title}
      </button>
      <Suspense>
        {openId === textId && <WordDialog title={title} textId={textId} onClose={() => open(null)} />}
      </Suspense>
    </>
  );
}
