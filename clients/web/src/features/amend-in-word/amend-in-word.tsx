import { lazy, Suspense, useEffect } from "react";
import { t } from "../../messages/messages.js";
import { useView } from "../delegation/place.js";

const WordDialog = lazy(() => import("./word-dialog.js"));

interface AmendInWordProps {
  readonly textId: string;
  readonly className?: string;
  readonly onOpen?: (id: string) => void;
}

/** The button of a delegation. Its dialog goes when the button goes, so that it does not hide a vote on the text. */
export function AmendInWord({ textId, className = "button is-small", onOpen }: AmendInWordProps) {
  const { value: openId, open, replace, close } = useView(`word ${textId}`);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- the function is new in each render
  useEffect(() => (openId ? () => replace(null) : undefined), [openId]);
  const title = t("delegate.propose.inWord");
  return (
    <>
      <button type="button" className={className} onClick={() => (onOpen?.(textId), open(textId))}>
        {title}
      </button>
      <Suspense>{openId === textId && <WordDialog title={title} textId={textId} onClose={close} />}</Suspense>
    </>
  );
}
