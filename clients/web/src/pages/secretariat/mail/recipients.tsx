import { useEffect, useState } from "react";
import { SecretariatMailRecipientsDocument } from "../../../api/generated/mail.js";
import type { Locale, RecipientStatus } from "../../../api/generated/types.js";
import { number } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { Empty } from "../../../parts/empty.js";
import { Loading } from "../../../parts/frame/loading.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { RecipientRow } from "./recipient-row.js";

/** Attempts and their results publish no events. */
export const REFRESH_SECONDS = 4;
const PAGE_SIZE = 50;
const TYPING_PAUSE_MS = 300;

export type Counts = Readonly<Record<RecipientStatus, number>>;

interface RecipientsProps {
  readonly conferenceId: string;
  readonly counts: Counts;
  readonly hasMail: boolean;
  readonly defaultLanguage: Locale;
  readonly onChanged: () => void;
}

interface Choice {
  readonly status: RecipientStatus | null;
  readonly search: string;
  /** The ends of the pages before the shown one. */
  readonly cursors: readonly (string | null)[];
}

/** The people with their addresses and mails. The server searches and filters them, because there can be thousands. */
export function Recipients({ counts, onChanged, ...rowProps }: RecipientsProps) {
  const [typed, setTyped] = useState("");
  const [{ status, search, cursors }, setChoice] = useState<Choice>({ status: null, search: "", cursors: [] });
  useEffect(() => {
    if (typed === search) return;
    const timer = setTimeout(() => setChoice((last) => ({ ...last, search: typed, cursors: [] })), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [typed, search]);
  const variables = { id: rowProps.conferenceId, locale: locale(), status, search, after: cursors.at(-1) ?? null };
  const { data, error, reload } = usePolledQuery(SecretariatMailRecipientsDocument, variables, REFRESH_SECONDS);
  // So that the rows never contradict the counts for long.
  const allCounts = Object.values(counts).join();
  useEffect(reload, [allCounts, reload]);
  const page = data?.conference?.mailRecipients;
  const turnTo = (next: Choice["cursors"]): void => setChoice({ status, search, cursors: next });
  const changed = (): void => {
    reload();
    onChanged();
  };
  const statuses = (Object.keys(counts) as RecipientStatus[]).filter((one) => counts[one] > 0 || one === status);
  const total = Object.values(counts).reduce((sum, count) => sum + count, 0);
  return (
    <>
      <div className="mail-filters" role="group" aria-label={t("mail.filter")}>
        {[null, ...statuses].map((one) => (
          <button
            key={one ?? ""}
            type="button"
            className="button is-small"
            aria-pressed={one === status}
            onClick={() => setChoice({ status: one, search, cursors: [] })}
          >
            {t(one ? `mail.status.${one}` : "mail.everybody")} <b>{number(one ? counts[one] : total)}</b>
          </button>
        ))}
      </div>
      <label className="search">
        {t("mail.search")}
        <input type="search" value={typed} onChange={({ target }) => setTyped(target.value)} dir="auto" />
      </label>
      {!page && <Loading error={error} retry={reload} />}
      {page?.nodes.length === 0 && <Empty title={t("mail.nobody")}>{t("mail.nobodyWords")}</Empty>}
      {page && page.nodes.length > 0 && (
        <ul className="sheet mail-recipients">
          {page.nodes.map((recipient) => (
            <RecipientRow key={recipient.participation.id} recipient={recipient} onChanged={changed} {...rowProps} />
          ))}
        </ul>
      )}
      {page && (cursors.length > 0 || page.pageInfo.hasNextPage) && (
        <div className="desk-buttons">
          <button
            type="button"
            className="button"
            disabled={cursors.length === 0}
            onClick={() => turnTo(cursors.slice(0, -1))}
          >
            {t("mail.previous")}
          </button>
          <button
            type="button"
            className="button"
            disabled={!page.pageInfo.hasNextPage}
            onClick={() => turnTo([...cursors, page.pageInfo.endCursor])}
          >
            {t("mail.next")}
          </button>
          <span role="status">
            {t("mail.page", {
              page: number(cursors.length + 1),
              pages: number(Math.max(cursors.length + 1, Math.ceil(page.totalCount / PAGE_SIZE))),
            })}
          </span>
        </div>
      )}
    </>
  );
}
