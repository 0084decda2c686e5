import { useEffect } from "react";
import { t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { AmendmentForm } from "../amendments/lazy-amendment-form.js";
import { useView, type View } from "../delegation/place.js";
import { useText } from "../delegation/text-query.js";
import { numberIn } from "./labels.js";
import type { Outline } from "./outline.js";

/** Returns what the user reads instead of the paragraph in focus. Who is where the chair arrives follows the chair again. */
export function useChosenParagraph({ text, focus }: Outline): View {
  const view = useView(`paragraph ${text.id}`);
  useEffect(() => {
    if (view.value === focus?.id) view.replace(null);
  });
  return view;
}

export function Back({ outline: { focus }, onClick }: { readonly outline: Outline; readonly onClick: () => void }) {
  return (
    <button type="button" className="button is-wide" onClick={onClick}>
      {focus ? t("drafting.back", { number: numberIn(focus) }) : t("drafting.readAll")}
    </button>
  );
}

interface ProposalProps {
  readonly outline: Outline;
  readonly paragraphId: string;
  readonly onClose: () => void;
}

/** The form hides the text, so it says when the room has agreed on its paragraph. */
export function Proposal({ outline: { text, passages }, paragraphId, onClose }: ProposalProps) {
  const { data, error, refetch } = useText(text.id);
  if (!data?.recommendation) return <Loading error={error} retry={refetch} />;
  const passage = passages.find(({ id }) => id === paragraphId);
  const warning = passage?.isAgreed && (
    <p className="notice is-warning" role="status">
      {t("drafting.agreedAlready", { number: numberIn(passage) })}
    </p>
  );
  return <AmendmentForm text={data.recommendation} paragraphId={paragraphId} warning={warning} onClose={onClose} />;
}
