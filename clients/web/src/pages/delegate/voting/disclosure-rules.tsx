import type { Ballot } from "../../../features/delegation/viewer.js";
import { t } from "../../../messages/messages.js";

/** Explains, before the vote, what will be published about a secret ballot. */
export function DisclosureRules(rule: NonNullable<Ballot["disclosure"]>) {
  const { minimumPapers: papers, minimumDissent: outside, repeatDifference: repeats } = rule;
  return (
    <details className="disclosed">
      <summary>{t("delegate.secret.short")}</summary>
      <ul>
        <li>{t("delegate.secret.link")}</li>
        <li>{t("delegate.secret.papers", { papers })}</li>
        <li>{outside === 0 ? t("delegate.secret.unanimous") : t("delegate.secret.outside", { outside })}</li>
        {repeats >= 0 && <li>{t("delegate.secret.repeats", { repeats })}</li>}
      </ul>
    </details>
  );
}
