import { type ReactNode, useState } from "react";
import { t } from "../../messages/messages.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import { LanguageChoice } from "../../parts/languages/language-choice.js";
import { ColleaguesEdits } from "./colleagues-edits.js";
import { TextFields } from "./text-fields.js";
import { type DraftWork, type PrivateDraft, useDraftWork, usePrivateDraft } from "./use-private-draft.js";

interface DraftEditorProps {
  readonly id: string;
  /** The heading, and who can see the draft. */
  readonly head: (draft: PrivateDraft | null) => ReactNode;
  /** The button that puts the draft before the room. */
  readonly action: (work: DraftWork, draft: PrivateDraft) => ReactNode;
  readonly onDiscarded: () => void;
}

/** The form of a private draft, for a delegation and for the staff. */
export function DraftEditor(props: DraftEditorProps) {
  const { draft, hasEnded, error, reload } = usePrivateDraft(props.id);
  return (
    <section className="stack amendment-form writing">
      {props.head(draft)}
      {hasEnded && (
        <p className="notice is-warning" role="alert">
          {t("writing.ended")}
        </p>
      )}
      {draft ? (
        <Form {...props} draft={draft} hasEnded={hasEnded} />
      ) : (
        !hasEnded && <Loading error={error} retry={reload} />
      )}
    </section>
  );
}

function Form(props: DraftEditorProps & { readonly draft: PrivateDraft; readonly hasEnded: boolean }) {
  const { draft, hasEnded } = props;
  const work = useDraftWork(draft);
  const { edit } = work;
  const [isDiscarding, setDiscarding] = useState(false);
  return (
    <>
      <ColleaguesEdits edit={edit} locale={draft.locale} />
      {!hasEnded && <LanguageChoice language={work.language} />}
      <TextFields
        title={edit.title}
        text={edit.text}
        isSaving={work.isBusy}
        locale={work.language.locale}
        topicId={hasEnded ? null : draft.topicId}
        {...(!hasEnded && { privateDraftId: draft.id })}
      />
      {hasEnded ? null : isDiscarding ? (
        <Confirmation
          label={t("writing.discard")}
          action={work.discarding}
          onCancel={() => setDiscarding(false)}
          onConfirm={() => void work.discard().then((isDone) => isDone && props.onDiscarded())}
        >
          {t("writing.discardWords")}
        </Confirmation>
      ) : (
        <button type="button" className="button is-plain is-small" onClick={() => setDiscarding(true)}>
          {t("writing.discard")} …
        </button>
      )}
      {!hasEnded && (
        <div className="slip">
          <p className="small quiet" role="status">
            {work.isChanged ? t("writing.unsaved") : t("writing.savedBy", { name: draft.savedBy ?? "" })}
          </p>
          <Problem message={work.problem} />
          <div className="writing-buttons">
            <button
              type="button"
              className="button"
              aria-disabled={work.isBusy || !work.isChanged}
              onClick={() => void work.save()}
            >
              {t("writing.save")}
            </button>
            {props.action(work, draft)}
          </div>
        </div>
      )}
    </>
  );
}
