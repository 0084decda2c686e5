import { type FormEvent, type ReactNode, useId } from "react";
import { CommentsEditDocument, CommentsPostDocument } from "../../api/generated/comments.js";
import type { Locale } from "../../api/generated/types.js";
import { locale as pageLocale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { LanguageChoice, useWrittenLanguage } from "../../parts/languages/language-choice.js";
import { commentDraft } from "./comment-draft.js";
import { useDiscussion } from "./discussion.js";
import { MentionField } from "./mention-field.js";
import type { Quotation } from "./selection.js";
import type { Comment } from "./threads.js";

/** The limits of the server, in Unicode code points. */
const MAX_BODY_LENGTH = 5_000;
const MAX_QUOTE_LENGTH = 1_000;

export const replyDraft = (textId: string, parentId: string): string => `${commentDraft(textId)} ${parentId}`;
export const editDraft = (textId: string, commentId: string): string => `${commentDraft(textId)} edit ${commentId}`;
export const paragraphDraft = (textId: string, id: string): string => `${commentDraft(textId)} paragraph ${id}`;
/** Its text is a `Quotation` as JSON. */
export const quoteDraft = (textId: string, id: string): string => `${commentDraft(textId)} quote ${id}`;

interface Closable {
  /** Called when the user types. The form must stay even if they then delete all that they have typed. */
  readonly onOpen?: () => void;
  /** Called when the text was sent or discarded. */
  readonly onClose?: () => void;
}

/** The form for a comment on the whole text. */
export function TextForm() {
  const { textId } = useDiscussion();
  const draft = useDraft(commentDraft(textId));
  return <CommentForm draft={draft} label={t("comments.label")} verb={t("comments.post")} {...usePost(draft, {})} />;
}

export function ReplyForm({ parentId, ...closable }: Closable & { readonly parentId: string }) {
  const draft = useDraft(replyDraft(useDiscussion().textId, parentId));
  const post = usePost(draft, { parentId });
  return (
    <CommentForm draft={draft} label={t("comments.yourReply")} verb={t("comments.postReply")} {...post} {...closable} />
  );
}

interface ParagraphFormProps extends Closable {
  readonly paragraphId: string;
  readonly label: string;
  /** Whether it is the one form of its page, which is always open. */
  readonly isMain?: boolean;
}

export function ParagraphForm({ paragraphId, label, isMain = false, onOpen, onClose }: ParagraphFormProps) {
  const { textId } = useDiscussion();
  const draft = useDraft(paragraphDraft(textId, paragraphId));
  const quoted = useDraft(quoteDraft(textId, paragraphId));
  const quotation = quoted.text === "" ? null : (JSON.parse(quoted.text) as Quotation);
  const { send, ...post } = usePost(draft, { paragraphId, ...quotation }, quoted.key);
  const isTooLong = quotation !== null && [...quotation.quote].length > MAX_QUOTE_LENGTH;
  const removeQuote = (): void => {
    onOpen?.();
    quoted.remove();
    document.getElementsByName(draft.name)[0]?.focus();
  };
  const close = (): void => {
    quoted.remove();
    onClose?.();
  };
  return (
    <CommentForm
      draft={draft}
      label={label}
      verb={t("comments.post")}
      send={send}
      isMain={isMain}
      {...post}
      {...(onOpen && { onOpen })}
      onClose={close}
      {...(isTooLong && { problem: t("comments.quoteTooLong", { count: MAX_QUOTE_LENGTH }) })}
    >
      {quotation ? (
        <div>
          <blockquote dir="auto">{quotation.quote}</blockquote>
          <p className="remark-actions">
            <button type="button" className="button is-small is-plain" onClick={removeQuote}>
              {t("comments.removeQuote")}
            </button>
          </p>
        </div>
      ) : (
        !isMain && <p className="quiet small">{t("comments.howToQuote")}</p>
      )}
    </CommentForm>
  );
}

export function EditForm({ comment, ...closable }: Closable & { readonly comment: Comment }) {
  const draft = useDraft(editDraft(useDiscussion().textId, comment.id), comment.body ?? "");
  const { run, key, isBusy, problem } = useAction(CommentsEditDocument);
  const send = async (body: string, locale: Locale): Promise<boolean> => {
    if (draft.key === "" && locale === (comment.locale ?? pageLocale())) return true;
    const input = {
      commentId: comment.id,
      body,
      expectedBody: comment.body,
      locale,
      idempotencyKey: `${draft.key || key()}${locale}`,
    };
    return (await run({ input }))?.kind === "done";
  };
  return (
    <CommentForm
      draft={draft}
      label={t("comments.editLabel")}
      verb={t("comments.save")}
      storedLocale={comment.locale}
      send={send}
      isBusy={isBusy}
      problem={problem}
      {...closable}
    >
      {comment.supporterIds.length > 0 && <p className="quiet small">{t("comments.supportersAreTold")}</p>}
    </CommentForm>
  );
}

interface Sender {
  /** Returns whether the server has the text. */
  readonly send: (body: string, locale: Locale) => Promise<boolean>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

type Place = Partial<Quotation> & { readonly parentId?: string; readonly paragraphId?: string };

/** `placeKey` changes with the place, because an idempotency key stands for the whole input. */
function usePost(draft: DraftField, place: Place, placeKey = ""): Sender {
  const { textId: recommendationId } = useDiscussion();
  const { run, isBusy, problem } = useAction(CommentsPostDocument);
  const send = async (body: string, locale: Locale): Promise<boolean> => {
    const idempotencyKey = `${draft.key}${placeKey}${locale}`;
    return (await run({ input: { recommendationId, body, locale, idempotencyKey, ...place } }))?.kind === "done";
  };
  return { send, isBusy, problem };
}

interface CommentFormProps extends Closable, Sender {
  readonly draft: DraftField;
  readonly label: string;
  /** The words on the button that sends. */
  readonly verb: string;
  /** The language of the comment that is edited. */
  readonly storedLocale?: Locale | null;
  readonly isMain?: boolean;
  readonly children?: ReactNode;
}

function CommentForm(props: CommentFormProps) {
  const { draft, label, verb, isMain, send, isBusy, problem, onOpen, onClose, children } = props;
  const field = useId();
  const body = draft.text.trim();
  const { names } = useDiscussion();
  // The field inserts names in the language of the page, whatever that of the comment is.
  const ownWords = (text: string): string =>
    text.includes("@")
      ? [...names.values()].reduce((rest, name) => rest.replaceAll(`@${name} `, ""), `${text} `)
      : text;
  const language = useWrittenLanguage(draft.name, ownWords(body), {
    expected: props.storedLocale,
    present: ownWords(draft.present),
  });
  const excess = [...body].length - MAX_BODY_LENGTH;
  const close = (): void => {
    draft.remove();
    language.remove();
    onClose?.();
  };
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (body !== "" && excess <= 0 && (await send(body, language.locale))) close();
  };
  const write = (text: string): void => {
    onOpen?.();
    draft.write(text);
  };
  return (
    <form className="remark-form" onSubmit={(event) => void submit(event)}>
      <label htmlFor={field}>{label}</label>
      {children}
      <MentionField
        id={field}
        name={draft.name}
        text={draft.text}
        write={write}
        placeholder={isMain ? t("comments.selectToQuote") : undefined}
      />
      {body !== "" && <LanguageChoice language={language} />}
      <p className="quiet small">{t("comments.whoReads")}</p>
      <Problem message={excess > 0 ? t("comments.tooLong", { count: MAX_BODY_LENGTH }) : problem} />
      <p className="row-of-buttons">
        <button
          type="submit"
          className={isMain ? "button is-main" : "button"}
          disabled={isBusy || body === "" || excess > 0}
        >
          {verb}
        </button>
        {onClose && (!isMain || draft.text !== "") && (
          <button type="button" className="button is-plain" onClick={close}>
            {t("page.cancel")}
          </button>
        )}
      </p>
    </form>
  );
}
