import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { addressOf } from "../../../features/joining/address.js";
import { CodePanel } from "../../../features/joining/code-panel.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { AdmitButton, Waiting } from "../../../features/joining/waiting.js";
import { CredentialsWarning } from "../../../features/limits/warnings.js";
import { t } from "../../../messages/messages.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Attendance } from "./attendance.js";
import { Delegations } from "./delegations.js";
import { HallButton, useIsGathering } from "./joining.js";

/** The tab "People": who asks to join, who is here, and the code with which others can join. */
export function People() {
  const { roundTable, item } = useRoundTable();
  const joining = useJoining();
  // The middle of the page has the requests then.
  const isGathering = useIsGathering() && !item;
  const address = joining?.terms.isOpen && roundTable.state !== "CLOSED" && addressOf(joining.terms);
  return (
    <>
      {joining && isGathering && (
        <CodePanel joining={joining} showsQr={joining.requests.length > 0}>
          <HallButton />
        </CodePanel>
      )}
      {joining && !isGathering && joining.requests.length > 0 && (
        <section className="latecomers" aria-labelledby="latecomers-title">
          <h2 id="latecomers-title">{t("joining.waiting", { count: joining.requests.length })}</h2>
          <Waiting joining={joining} />
          <AdmitButton joining={joining} isPlain />
        </section>
      )}
      {roundTable.state !== "CLOSED" && <CredentialsWarning seats={roundTable.seats} />}
      <Delegations roundTable={roundTable} />
      {address && !isGathering && (
        <p className="panel joining-card">
          <bdi className="small quiet">{address.typed}</bdi> <bdi className="joining-code">{address.code}</bdi>
        </p>
      )}
    </>
  );
}

/** During a split, the wall takes the place of the panel, in which a country is mended. */
export function PeopleButton() {
  const open = useOpening()(PeopleDialog, {});
  if (!useJoining()) return null;
  return (
    <button type="button" className="button is-small" onClick={open}>
      {t("panel.people")} …
    </button>
  );
}

function PeopleDialog({ onClose }: Closable) {
  return (
    <PlainDialog title={t("panel.people")} onClose={onClose}>
      <section className="delegations">
        <Attendance />
      </section>
    </PlainDialog>
  );
}
