import { useSyncExternalStore } from "react";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Loading } from "../../parts/frame/loading.js";
import { paragraphDraft, ParagraphForm, TextForm } from "./comment-forms.js";
import { useDiscussion } from "./discussion.js";
import { Threads } from "./thread.js";
import { DiscussionDownloads } from "../files/discussion-downloads.js";

/** The comments on the whole text and on paragraphs that it no longer has, with the form for a new one. */
export function TextComments({ className }: { readonly className: string }) {
  const { textId, threads, paragraphs, lastPage, loadMore } = useDiscussion();
  const { drafts } = useApp().session;
  const prefix = paragraphDraft(textId, "");
  // What somebody was writing on a paragraph stays when the paragraph goes.
  const orphans = useSyncExternalStore(drafts.subscribe, drafts.names)
    .split("\n")
    .flatMap((name) => (name.startsWith(prefix) ? name.slice(prefix.length) : []))
    .filter((paragraphId) => !paragraphs.has(paragraphId));
  const own = threads.get(null) ?? [];
  return (
    <section id="comments" className={`${className} text-comments`} aria-labelledby="comments-title">
      <h2 id="comments-title">{t("comments.onText")}</h2>
      <Threads threads={own}>
        {!lastPage?.comments && (
          <li>
            <Loading error={lastPage?.error} retry={() => lastPage?.retry()} />
          </li>
        )}
        {lastPage?.comments && own.length === 0 && <li className="quiet">{t("comments.none")}</li>}
      </Threads>
      {loadMore && (
        <button type="button" className="button" onClick={loadMore}>
          {t("comments.more")}
        </button>
      )}
      {orphans.map((paragraphId) => (
        <ParagraphForm key={paragraphId} paragraphId={paragraphId} label={t("comments.onRemoved")} />
      ))}
      <TextForm />
      {threads.size > 0 && <DiscussionDownloads kind="COMMENTS" id={textId} />}
    </section>
  );
}

/** Says how many comments the user has not read, and leads to the first of them. */
export function NewComments() {
  const { reading, show, target } = useDiscussion();
  const { unread, fresh } = reading;
  if (fresh.size === 0) return null;
  // It keeps the place of the button, so that the text does not move while somebody reads it.
  if (unread.length === 0) return <span className="all-read quiet small">{t("comments.allRead")}</span>;
  // A second press does not wait until the first comment counts as read.
  const next = unread[unread.indexOf(target?.id ?? "") + 1] ?? unread[0]!;
  return (
    <button type="button" className="button is-small" onClick={() => show(next)}>
      {t("comments.new", { count: unread.length })}
    </button>
  );
}
