/** Warnings that stand before a form or a button. Each shows nothing while all is well. */
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import {
  type Accredited,
  type AmendedText,
  type Counts,
  fullQuotas,
  QUOTAS,
  waitsForCredentials,
  wouldBeTooLong,
} from "./limits.js";

export function QuotaWarning(counts: Counts) {
  return fullQuotas(counts).map((quota) => (
    <Warning key={quota} words={t(`quota.${quota}`, { limit: QUOTAS[quota] })} />
  ));
}

export function LengthWarning(text: AmendedText) {
  return wouldBeTooLong(text) && <Warning words={t("limits.tooLong")} />;
}

interface CredentialsWarningProps {
  readonly seats: readonly { readonly delegation: Accredited & Parameters<typeof nameOf>[0] }[];
}

export function CredentialsWarning({ seats }: CredentialsWarningProps) {
  const names = seats.flatMap(({ delegation }) => (waitsForCredentials(delegation) ? nameOf(delegation) : []));
  if (names.length === 0) return null;
  const others = names.length > NAMED ? [t("limits.others", { count: names.length - NAMED })] : [];
  return <Warning words={t("limits.pendingCredentials", { names: list([...names.slice(0, NAMED), ...others]) })} />;
}

const NAMED = 5;

function Warning({ words }: { readonly words: string }) {
  return (
    <p className="notice is-warning" role="status">
      {words}
    </p>
  );
}
