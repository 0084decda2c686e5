import { type FormEvent, type ReactNode, useState } from "react";
import { DelegateProposeAmendmentDocument } from "../../api/generated/delegate.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { Select } from "../../parts/forms/select.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import { AmendmentPart } from "./amendment-part.js";
import { draftNameOf, type Part, targetOf, wordingBefore } from "./parts.js";
import { showRevision } from "../../parts/text/revised-meanwhile.js";
import type { Text } from "../delegation/text-query.js";
import { OwnLanguageForm } from "./own-language-form.js";

interface AmendmentFormProps {
  readonly text: Text;
  /** The paragraph with which the amendment begins, or the id of the text for its title. */
  readonly paragraphId: string;
  /** Stands above the button that sends. */
  readonly warning?: ReactNode;
  /** Called with the id of the amendment or the proposal, or null if none was proposed. */
  readonly onClose: (amendmentId: string | null) => void;
}

/** The most changes that the server accepts in one amendment. */
const MAX_PARTS = 50;

/** Begins in the language of the page, if that is a working language. A deletion has no words, so it needs no desk. */
export default function AmendmentForm({ text, paragraphId, warning, onClose }: AmendmentFormProps) {
  const { originalLocale, languages } = text.currentVersion;
  const { parts, setParts, remove } = useParts(paragraphId);
  const choice = useDraft(`amendment language ${paragraphId}`, locale());
  const part = parts[0]!;
  const mayUseOwn =
    originalLocale !== locale() &&
    languages.some((one) => one.locale === locale()) &&
    parts.length === 1 &&
    part.kind !== "DELETE";
  const close = (id: string | null): void => {
    if (id !== null) choice.remove();
    onClose(id);
  };
  if (!mayUseOwn || choice.text === originalLocale)
    return (
      <OriginalForm
        text={text}
        paragraphId={paragraphId}
        warning={warning}
        onClose={close}
        onOwn={mayUseOwn ? choice.remove : null}
      />
    );
  return (
    <OwnLanguageForm
      text={text}
      part={part}
      warning={warning}
      onKind={(kind) => setParts([{ ...part, kind }])}
      onOriginal={() => choice.write(originalLocale)}
      onClose={(id) => (id !== null && remove(), close(id))}
    />
  );
}

interface OriginalFormProps extends AmendmentFormProps {
  readonly onOwn: (() => void) | null;
}

/** Proposes to change, split, delete or add paragraphs, or to change the title. It marks the words that change. */
function OriginalForm({ text, paragraphId, warning, onClose, onOwn }: OriginalFormProps) {
  const { currentVersion: version, id, title } = text;
  const { parts, setParts, key, touch, remove } = useParts(paragraphId);
  const { drafts } = useApp().session;
  const propose = useAction(DelegateProposeAmendmentDocument);
  const wordingOf = (part: Part): string =>
    part.kind === "DELETE" ? "" : (drafts.get(draftNameOf(part))?.text ?? wordingBefore(text, part)).trim();
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    if (showRevision(event.currentTarget)) return;
    const sent = parts.map((part) => [draftNameOf(part), drafts.get(draftNameOf(part))?.key ?? ""] as const);
    // If the page does not show the newest version yet, the server refuses the amendment.
    const input = { recommendationId: id, expectedVersion: version.number, ...inputOf(text, parts, wordingOf) };
    const outcome = await propose.run({ input: { ...input, idempotencyKey: key || propose.key() } });
    if (outcome?.kind !== "done") return;
    for (const [name, sentKey] of sent) drafts.remove(name, sentKey);
    remove();
    onClose(outcome.success.amendment.id);
  };
  const change = (next: readonly Part[]): void => {
    setParts(next);
    propose.reset();
  };
  const leaveOut = (part: Part): void => change(parts.filter((one) => one !== part));
  const isIncomplete = parts.some((part) => wordingOf(part) === wordingBefore(text, part).trim());
  return (
    <form className="stack amendment-form" onSubmit={(event) => void submit(event)}>
      <button type="button" className="button is-plain is-small" onClick={() => onClose(null)}>
        <Icon name="back" /> <span dir="auto">{title}</span>
      </button>
      {onOwn && <InOriginal language={version.originalLocale} onOwn={onOwn} />}
      {parts.map((part) => (
        <AmendmentPart
          key={part.paragraphId}
          text={text}
          part={part}
          onWrite={touch}
          onKind={(kind) => change(parts.map((one) => (one === part ? { ...one, kind } : one)))}
          onSent={(proposalId) => (parts.length > 1 ? leaveOut(part) : (remove(), onClose(proposalId)))}
          onRemove={parts.length > 1 ? () => leaveOut(part) : null}
        />
      ))}
      {parts.length < MAX_PARTS && <FurtherPart text={text} parts={parts} onAdd={(part) => change([...parts, part])} />}
      <div className="slip">
        {warning}
        {key !== "" && <p className="small quiet">{t("delegate.propose.private")}</p>}
        <Problem message={propose.problem} />
        <button type="submit" className="button is-main is-wide is-tall" disabled={propose.isBusy || isIncomplete}>
          {t("delegate.propose.send")}
        </button>
      </div>
    </form>
  );
}

const InOriginal = ({ language, onOwn }: { readonly language: string; readonly onOwn: () => void }) => (
  <p className="small">
    {t("delegate.propose.language", { language: enumLabel("language", language) })}{" "}
    <button type="button" className="button is-small" onClick={onOwn}>
      {t("delegate.propose.inOwn")}
    </button>
  </p>
);

/** The parts of the amendment. They are stored like a draft, again after each keystroke, so that `key` covers all words. */
function useParts(paragraphId: string) {
  const stored = useDraft(`amendment parts ${paragraphId}`);
  const first: readonly Part[] = [{ paragraphId, kind: "REPLACE" }];
  const parts = stored.text ? (JSON.parse(stored.text) as readonly Part[]) : first;
  const setParts = (next: readonly Part[]): void => stored.write(JSON.stringify(next));
  return { parts, setParts, key: stored.key, touch: () => setParts(parts), remove: stored.remove };
}

function inputOf(text: Text, parts: readonly Part[], wordingOf: (part: Part) => string) {
  const { id, currentVersion } = text;
  const order = new Map(currentVersion.paragraphs.map(({ paragraphId }, index) => [paragraphId, index]));
  const ofParagraphs = parts.filter(({ paragraphId }) => paragraphId !== id);
  const changes = ofParagraphs
    .toSorted((one, other) => (order.get(one.paragraphId) ?? 0) - (order.get(other.paragraphId) ?? 0))
    .map((part) => ({
      kind: part.kind,
      ...targetOf(text, part),
      ...(part.kind !== "DELETE" && { text: wordingOf(part) }),
    }));
  const title = parts.find(({ paragraphId }) => paragraphId === id);
  return { changes, ...(title && { title: wordingOf(title) }) };
}

interface FurtherPartProps {
  readonly text: Text;
  readonly parts: readonly Part[];
  readonly onAdd: (part: Part) => void;
}

/** Adds another paragraph or the title to the amendment. */
function FurtherPart({ text, parts, onAdd }: FurtherPartProps) {
  const [chosen, choose] = useState("");
  const { paragraphs, original } = text.currentVersion;
  const all = paragraphs.map(({ paragraphId, number, label, text: words }, index) => {
    const start = (words ?? original[index]?.text ?? "").replace(/^(.{40}\S{0,20})[^]+/su, "$1 …");
    return { value: paragraphId, label: `${number ?? label ?? ""} ${start}` };
  });
  const options = [{ value: text.id, label: t("delegate.write.title") }, ...all].filter(
    ({ value }) => !parts.some(({ paragraphId }) => paragraphId === value),
  );
  const value = options.find((one) => one.value === chosen)?.value ?? options[0]?.value;
  if (!value) return null;
  return (
    <details className="further-part">
      <summary>{t("delegate.propose.further")}</summary>
      <label>
        {t("delegate.propose.further.which")}
        <Select key={parts.length} value={value} options={options} onChoose={choose} />
      </label>
      <button type="button" className="button is-small" onClick={() => onAdd({ paragraphId: value, kind: "REPLACE" })}>
        {t("delegate.propose.further.add")}
      </button>
    </details>
  );
}
