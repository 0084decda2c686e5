import { useState } from "react";
import { t } from "../../messages/messages.js";
import { NewComments } from "./text-comments.js";
import { nameOf } from "../../parts/names.js";

interface NewsProps {
  readonly amendments: readonly {
    readonly id: string;
    readonly proposedBy: { readonly id: string } & Parameters<typeof nameOf>[0];
  }[];
  /** The user's delegation. What it has written is no news. */
  readonly delegationId?: string;
}

/** Says which amendments have arrived since the text was opened and how many comments are unread, and leads to them. */
export function News({ amendments, delegationId }: NewsProps) {
  const [known, setKnown] = useState(() => amendments.map(({ id }) => id));
  const fresh = amendments.filter(({ id, proposedBy }) => !known.includes(id) && proposedBy.id !== delegationId);
  const showAmendment = (): void => {
    setKnown(amendments.map(({ id }) => id));
    show(`change-${fresh[0]!.id}`);
  };
  return (
    <div className="news" role="status">
      {fresh.length > 0 && (
        <button type="button" className="button is-small" onClick={showAmendment}>
          {t("news.amendments", { count: fresh.length, name: nameOf(fresh[0]!.proposedBy) })}
        </button>
      )}
      <NewComments />
    </div>
  );
}

function show(id: string): void {
  const element = document.getElementById(id);
  if (element instanceof HTMLDetailsElement) element.open = true;
  element?.scrollIntoView({ block: "center" });
}
