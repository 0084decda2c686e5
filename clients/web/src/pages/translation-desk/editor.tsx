import { type FormEvent, type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { DeskSaveTranslationDocument } from "../../api/generated/translation-desk.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { sentencesAbout } from "../../parts/languages/differing-figures.js";
import { Problem } from "../../parts/problem.js";
import { aroundChanges } from "../../parts/text/around-changes.js";
import { compare } from "../../parts/text/compare.js";
import { Pieces } from "../../parts/text/pieces.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import { Original } from "./original.js";
import { TakenBy } from "./queue.js";
import { type Doubt, doubtsAbout } from "./doubts.js";
import { type Desk, draftOf, findTask, LISTED_TASKS, nameOfTask, type Task } from "./tasks.js";
import type { Work } from "./use-desk.js";
import { useFormattedPaste } from "../../features/pasting/use-formatted-paste.js";
import { ParagraphFromFile } from "./paragraph-from-file.js";

interface EditorProps {
  readonly task: Task;
  readonly desk: Desk;
  readonly work: Work;
  /** What was saved last. */
  readonly note: ReactNode;
}

/** One task. If the room or a colleague changes it meanwhile, the translator is told, and keeps what is typed. */
export function Editor({ task: opened, desk, work, note }: EditorProps) {
  const live = findTask(desk, opened);
  const isChanged =
    live !== undefined &&
    (live.wordingHash !== opened.wordingHash || (live.text !== null && live.text !== opened.text));
  const task = live && !isChanged && live.text === opened.text ? live : opened;
  const isGone = work.isGone || (!live && opened.text === null && desk.open.length < LISTED_TASKS);
  const { draft, warning, isAsking, label, problem, isBusy, submit } = useSaving(task, work);
  const paste = useFormattedPaste(draft.text, draft.write);
  const field = useRef<HTMLTextAreaElement>(null);
  const warnings = useRef<HTMLDivElement>(null);
  const id = useId();
  useEffect(() => void (isAsking && warnings.current?.scrollIntoView({ block: "center" })), [isAsking]);
  useEffect(() => {
    // On a phone, the original stands above the field, and the queue below it.
    field.current?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }, []);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !event.repeat && !isChanged) submit(event);
  };
  if (isGone) return <Gone task={task} work={work} note={note} discard={draft.remove} />;
  const take = (text: string): void => {
    draft.write(text);
    field.current!.focus();
  };
  return (
    <form onSubmit={submit} onKeyDown={onKeyDown}>
      <div className="translating-task">
        <Heading task={task} desk={desk} />
        {isChanged && <Changed opened={opened} live={live} onRead={() => work.open(live)} />}
        <div className="translating-versions">
          <Original task={task} onMoved={work.skip} />
          <div>
            <label htmlFor={id}>{t("queue.into", { names: t(`language.${task.locale}`) })}</label>
            <textarea
              id={id}
              ref={field}
              rows={6}
              name={draft.name}

              {...writtenIn(task.locale)}
              aria-describedby={`${id}-hint`}
              {...paste.props}
            />
            {paste.note}
            <p className="small quiet" id={`${id}-hint`}>
              {hintOf(task)}
            </p>
          </div>
        </div>
        {task.missedPieces.length > 0 && <Missed task={task} words={t("queue.missed")} pieces={task.missedPieces} />}
        {draft.before !== "" && draft.before !== draft.present && (
          <Missed task={task} words={t("queue.startChanged")} pieces={compare(draft.before, draft.present)} />
        )}
        <div role="status" ref={warnings}>
          {warning && (
            <p className="notice is-warning">
              {warning} {isAsking && <strong>{t("queue.figures.ask")}</strong>}
            </p>
          )}
        </div>
        {task.machineText !== null && <MachineDraft task={task} onUse={take} />}
        <Problem message={problem} />
        {["PARAGRAPH", "TITLE"].includes(task.kind) && (
          <ParagraphFromFile task={task} field={field} typed={draft.text} onUse={take} />
        )}
      </div>
      <div className="translating-steps">
        {problem ? <p className="translating-saved" /> : note}
        <button type="button" className="button is-plain" onClick={work.skip}>
          {t("queue.skip")}
        </button>
        <button
          type="submit"
          className="button is-main"
          disabled={isBusy || isChanged || task.isBlocked || draft.text.trim() === ""}
        >
          {label} <kbd>{t("queue.keys")}</kbd>
        </button>
      </div>
    </form>
  );
}

/** Changes that the words in the field must keep. */
function Missed({
  task,
  words,
  pieces,
}: {
  readonly task: Task;
  readonly words: string;
  readonly pieces: ReturnType<typeof compare> | Task["pieces"];
}) {
  return (
    <p className="notice is-warning">
      {words}{" "}
      <bdi {...writtenIn(task.locale)}>
        <Pieces pieces={aroundChanges(pieces)} />
      </bdi>
    </p>
  );
}

/** With a doubt, the first press only asks. Differing figures are shown while the user types. */
function useSaving(task: Task, work: Work) {
  const draft = useDraft(draftOf(task), task.text ?? task.earlierText ?? "");
  const save = useAction(DeskSaveTranslationDocument);
  const [asked, setAsked] = useState<string | null>(null);
  const text = draft.text.trim();
  const doubts = text === "" ? [] : doubtsAbout(task, text);
  const all = doubts.map((doubt) => wordsFor(doubt, task)).join(" ");
  const isAsking = all !== "" && asked === all;
  const confirmation = doubts.every(({ kind }) => kind === "final") ? "queue.saveAsAmendment" : "queue.saveAnyway";
  const submit = (event: FormEvent | KeyboardEvent): void => {
    event.preventDefault();
    if (text === "" || task.isBlocked) return;
    if (all !== "" && !isAsking) return setAsked(all);
    const { subjectId, part, locale, wordingHash } = task;
    void save
      .run({ input: { subjectId, part, locale, wordingHash, text, expectedText: task.text ?? "" } })
      .then((outcome) => {
        if (outcome?.kind !== "done") return;
        draft.remove();
        work.finish({ ...task, state: "DONE", text: outcome.success.text });
      });
  };
  return {
    draft,
    warning: isAsking ? all : doubts[0]?.kind === "figures" && wordsFor(doubts[0], task),
    isAsking,
    label: t(isAsking ? confirmation : "queue.save"),
    problem: save.problem,
    isBusy: save.isBusy,
    submit,
  };
}

function wordsFor(doubt: Doubt, { locale }: Task): string {
  if (doubt.kind === "language")
    return t("queue.doubt.language", { detected: t(`language.${doubt.detected}`), wanted: t(`language.${locale}`) });
  return doubt.kind === "figures" ? sentencesAbout(doubt) : t(`queue.doubt.${doubt.kind}`);
}

function hintOf({ kind, state, isBlocked, earlierText }: Task): string {
  if (isBlocked) return t("queue.hint.blocked");
  if (kind === "PROPOSAL") return t("queue.hint.proposal");
  if (state === "DONE") return t("queue.hint.done");
  if (earlierText === null) return "";
  return t(kind === "AMENDMENT" ? "queue.hint.amendment" : "queue.hint.earlier");
}

function Heading({ task, desk }: Pick<EditorProps, "task" | "desk">) {
  const { itemPosition, itemTitle, symbol, urgency, takenBy } = task;
  const readers = desk.languages.find(({ locale }) => locale === task.locale)?.readerCount ?? 0;
  return (
    <div className="translating-lead">
      <div>
        <p className="small quiet">
          {t("queue.item", { number: itemPosition, title: itemTitle })}{" "}
          {symbol && (
            <>
              · <bdi>{symbol}</bdi>
            </>
          )}
        </p>
        <h1>{nameOfTask(task)}</h1>
      </div>
      <p className="small">
        {takenBy && <TakenBy name={takenBy} />} {urgency === "ON_SCREEN" && <b>{t("queue.group.ON_SCREEN")}</b>}
        {urgency === "ON_SCREEN" && readers > 0 ? " · " : " "}
        {readers > 0 && t("queue.readers", { count: readers, language: t(`language.${task.locale}`) })}
      </p>
    </div>
  );
}

function MachineDraft({ task, onUse }: { readonly task: Task; readonly onUse: (text: string) => void }) {
  return (
    <section className="panel translating-draft" aria-label={t("queue.machine")}>
      <div>
        <p>
          <strong>{t("queue.machine")}</strong>{" "}
          <span className="small quiet">
            {t(task.state === "BY_MACHINE" ? "queue.machine.shown" : "queue.machine.unchecked")}
          </span>
        </p>
        <p className="quiet" {...writtenIn(task.locale)}>
          {task.machineText}
        </p>
      </div>
      <button type="button" className="button is-small" onClick={() => onUse(task.machineText!)}>
        {t("queue.machine.use")}
      </button>
    </section>
  );
}

function Changed({
  opened,
  live,
  onRead,
}: {
  readonly opened: Task;
  readonly live: Task;
  readonly onRead: () => void;
}) {
  const isReworded = live.wordingHash !== opened.wordingHash;
  return (
    <div className="notice is-warning" role="alert">
      <p>
        <strong>{t(isReworded ? "queue.reworded" : "queue.translatedMeanwhile")}</strong>
      </p>
      {!isReworded && <p {...writtenIn(live.locale)}>{live.text}</p>}
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={onRead}>
          {t(isReworded ? "queue.showNew" : "queue.correct")}
        </button>
      </p>
    </div>
  );
}

/** The original may have been withdrawn or erased, so it is no longer shown. */
function Gone({ task, work, note, discard }: Omit<EditorProps, "desk"> & { readonly discard: () => void }) {
  return (
    <div className="translating-task">
      <h1>{nameOfTask(task)}</h1>
      <p className="notice" role="alert">
        {t("queue.gone")}
      </p>
      <p>
        <button type="button" className="button is-main" onClick={() => (discard(), work.skip())}>
          {t("queue.next")}
        </button>
      </p>
      {note}
    </div>
  );
}
