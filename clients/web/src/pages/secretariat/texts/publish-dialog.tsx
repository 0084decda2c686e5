import { Link } from "wouter";
import { ConclusionsPublishDocument, ConclusionsUndecidedDocument } from "../../../api/generated/conclusions.js";
import type { Locale } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Problem } from "../../../parts/problem.js";
import { useQuery } from "../../../parts/requests/use-query.js";

interface PublishDialogProps {
  readonly conferenceId: string;
  /** The version of the draft that the user has seen. Only this one is published. */
  readonly version: number;
  /** The number of texts. */
  readonly count: number;
  /** The languages without a preamble. */
  readonly missing: readonly Locale[];
  /** Called when the draft was published, or was refused because somebody has changed it. */
  readonly onAnswer: () => void;
  readonly onClose: () => void;
}

/** Says what publishing does, because it cannot be undone. */
export function PublishDialog({ conferenceId, version, count, missing, onAnswer, onClose }: PublishDialogProps) {
  const publish = useAction(ConclusionsPublishDocument);
  const [{ data, error }, execute] = useQuery({
    query: ConclusionsUndecidedDocument,
    variables: { id: conferenceId, locale: locale() },
    requestPolicy: "network-only",
  });
  const undecided = data?.conference?.undecidedRecommendations;
  const unchecked = data?.conference?.conclusionsDocument?.items.flatMap(({ symbol, recommendation }) => {
    const open = recommendation?.currentVersion.languages.filter(({ isChecked }) => !isChecked) ?? [];
    const languages = list(open.map((language) => enumLabel("language", language.locale)));
    return open.length > 0 ? { symbol, languages } : [];
  });
  const run = async (): Promise<void> => {
    const leftOutIds = undecided!.map(({ id }) => id);
    const outcome = await publish.run({ input: { conferenceId, expectedVersion: version, leftOutIds } });
    if (outcome?.kind === "refused" && outcome.reason === "TEXTS_LEFT_OUT")
      return execute({ requestPolicy: "network-only" });
    if (outcome) onAnswer();
    if (outcome?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("conclusions.question")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button
            type="button"
            className="button is-main"
            disabled={publish.isBusy || !undecided}
            onClick={() => void run()}
          >
            {undecided?.length
              ? t("conclusions.confirmWithout", { count: undecided.length })
              : t("conclusions.confirm")}
          </button>
        </>
      }
    >
      <p>{t("conclusions.effect", { count })}</p>
      <p>{t("conclusions.forever")}</p>
      {unchecked && unchecked.length > 0 && (
        <div className="notice is-warning">
          <p>{t("conclusions.unchecked")}</p>
          <ul>
            {unchecked.map(({ symbol, languages }) => (
              <li key={symbol}>
                <bdi dir="ltr">{symbol}</bdi>: {languages}
              </li>
            ))}
          </ul>
        </div>
      )}
      {!undecided && <Loading error={error} retry={() => execute({ requestPolicy: "network-only" })} />}
      {undecided && undecided.length > 0 && (
        <div className="notice is-warning">
          <p>{t("conclusions.undecided")}</p>
          <ul className="undecided" tabIndex={0} aria-label={t("conclusions.undecided")}>
            {undecided.map(({ id, symbol, title, state, roundTable }) => (
              <li key={id}>
                <Link href={`/table/${roundTable.id}/text/${id}`} dir="auto">
                  {title}
                </Link>{" "}
                <span className="small">
                  <bdi dir="ltr">{symbol}</bdi> ·{" "}
                  {state === "ADOPTED" ? t("conclusions.notForwarded") : enumLabel("textState", state)}
                </span>
              </li>
            ))}
          </ul>
        </div>
      )}
      {missing.length > 0 && (
        <p className="notice is-warning">
          {t("conclusions.noPreamble", { languages: list(missing.map((one) => enumLabel("language", one))) })}
        </p>
      )}
      <Problem message={publish.problem} />
    </Dialog>
  );
}
