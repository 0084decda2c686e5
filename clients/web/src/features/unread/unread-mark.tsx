import "./unread.css";
import { t } from "../../messages/messages.js";
import { useUnread } from "./unread-store.js";

/** The server gives at most 100 ids for each subject. */
const MOST = 99;

/** How many things the user has not read under these texts and agenda items. */
export function UnreadCount({ of }: { readonly of: readonly { readonly id: string }[] }) {
  const store = useUnread();
  return <UnreadMark count={of.reduce((sum, { id }) => sum + store.idsOf(id).length, 0)} />;
}

export function UnreadMark({ count }: { readonly count: number }) {
  if (count === 0) return null;
  return (
    <span className="unread">{count > MOST ? t("unread.many", { count: MOST }) : t("unread.count", { count })}</span>
  );
}
