import { useState } from "react";
import {
  ConsultationReviewDocument,
  SecretariatFileThemesDocument,
  SecretariatPublishThemesDocument,
} from "../../../api/generated/consultation.js";
import type { Locale } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { Confirmation } from "../../../parts/confirmation.js";
import { Loading } from "../../../parts/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/use-draft.js";
import { useQuery } from "../../../parts/use-query.js";
import { isSame } from "../../../parts/rebase.js";
import { readTitles, writeTitles } from "../../../features/planning/titles.js";
import { mergeThemes } from "./merge-themes.js";
import { ReviewedAnswer } from "./reviewed-answer.js";
import { ThemeFields } from "./theme-fields.js";
import { Totals } from "../../../features/consultation/totals.js";
import type { ReviewedConsultation, ThemeValues } from "../../../features/consultation/types.js";

interface ReviewProps {
  readonly languages: readonly Locale[];
  readonly consultationId: string;
  readonly onPublished: () => void;
}

/**
 * The answers to a closed consultation, and its themes. They are loaded for one consultation at a time, because an operation may
 * load only a certain number of rows.
 */
export function Review({ languages, consultationId, onPublished }: ReviewProps) {
  const [{ data, error }, execute] = useQuery({
    query: ConsultationReviewDocument,
    variables: { id: consultationId, locale: locale() },
    // Cached themes could be older than the version of the consultation.
    requestPolicy: "network-only",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const consultation = data?.node;
  if (consultation?.__typename !== "Consultation") return <Loading error={error} retry={reload} />;
  return <Editor languages={languages} consultation={consultation} reload={reload} onPublished={onPublished} />;
}

interface EditorProps extends Omit<ReviewProps, "consultationId"> {
  readonly consultation: ReviewedConsultation;
  readonly reload: () => void;
}

/** What is stored until the themes are saved: those that the user saw, and those that the user wants. */
interface Stored {
  readonly seen: readonly ThemeValues[];
  readonly themes: readonly ThemeValues[];
}

/** The secretariat marks the themes that each answer mentions. They are a draft until they are saved in one step. */
function Editor({ languages, consultation, reload, onPublished }: EditorProps) {
  const { id: consultationId, version: expectedVersion, answers } = consultation;
  const present = consultation.themes.map((theme): ThemeValues => ({
    titles: readTitles(theme),
    delegationIds: (theme.delegations ?? []).map(({ id }) => id),
  }));
  const draft = useDraft(`themes of ${consultationId}`);
  const stored = draft.text === "" ? null : (JSON.parse(draft.text) as Stored);
  const themes = stored ? mergeThemes(stored.seen, stored.themes, present) : present;
  const isChanged = !isSame(themes, present);
  const change = (next: readonly ThemeValues[]): void =>
    draft.write(isSame(next, present) ? "" : JSON.stringify({ seen: present, themes: next } satisfies Stored));
  const file = useAction(SecretariatFileThemesDocument);
  const [isIncomplete, setIncomplete] = useState(false);
  const save = async (): Promise<void> => {
    const written = themes.flatMap(({ titles, delegationIds }) => {
      const { title, titleTranslations } = writeTitles(titles);
      return title === null ? [] : [{ title, titleTranslations, delegationIds: [...delegationIds] }];
    });
    setIncomplete(written.length < themes.length);
    if (written.length < themes.length) return;
    const input = { consultationId, expectedVersion, themes: written };
    const outcome = await file.run({ input, locale: locale() });
    if (outcome?.kind === "done") draft.remove();
    else reload();
  };
  return (
    <>
      <h3>{t("consultation.themes")}</h3>
      {isChanged && stored && !isSame(stored.seen, present) && (
        <p className="notice is-warning" role="status">
          {t("consultation.themesMerged")}
        </p>
      )}
      <ThemeFields themes={themes} languages={languages} onChange={change} />
      <Totals consultation={consultation} answers={answers} />
      <h3>{t("consultation.answers", { count: answers.length })}</h3>
      {answers.map((answer) => (
        <ReviewedAnswer
          key={answer.id}
          answer={answer}
          questions={consultation.questions}
          themes={themes}
          onChange={change}
        />
      ))}
      <Problem message={isIncomplete ? t("consultation.themeNeedsTitle") : file.problem} />
      {isChanged ? (
        <button type="button" className="button is-main" disabled={file.isBusy} onClick={() => void save()}>
          {t("consultation.fileThemes")}
        </button>
      ) : (
        <Publish consultation={consultation} reload={reload} onPublished={onPublished} />
      )}
    </>
  );
}

/** Shows the themes to everybody, after a confirmation. */
function Publish({ consultation, reload, onPublished }: Omit<EditorProps, "languages">) {
  const { id: consultationId, version: expectedVersion } = consultation;
  const publish = useAction(SecretariatPublishThemesDocument);
  const [isAsking, setAsking] = useState(false);
  const send = async (): Promise<void> => {
    const outcome = await publish.run({ input: { consultationId, expectedVersion } });
    if (outcome?.kind === "done") onPublished();
    else reload();
  };
  if (!isAsking)
    return (
      <button type="button" className="button" onClick={() => setAsking(true)}>
        {t("consultation.publish")} …
      </button>
    );
  return (
    <Confirmation
      label={t("consultation.publish")}
      action={publish}
      onCancel={() => setAsking(false)}
      onConfirm={() => void send()}
    >
      {t("consultation.publishWords")}
    </Confirmation>
  );
}
