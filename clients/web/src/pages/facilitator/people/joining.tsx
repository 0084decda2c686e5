import { type ReactNode, useEffect } from "react";
import { FacilitatorOpenHallScreenDocument } from "../../../api/generated/facilitator.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { addressOf } from "../../../features/joining/address.js";
import { CodePanel } from "../../../features/joining/code-panel.js";
import { useAdmitting } from "../../../features/joining/use-admitting.js";
import { JoiningContext, useJoining, useLoadedJoining } from "../../../features/joining/use-joining.js";
import { Waiting } from "../../../features/joining/waiting.js";
import { language, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { useFeed } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import { Qr } from "../../../parts/qr-code.js";
import { signInLink } from "../../../parts/routes.js";
import { HallScreenDialog } from "../meeting/hall-screen-dialog.js";

/** Follows joining for those of the secretariat who chair, or who run a split. The others have a page for it. */
export function JoiningProvider({ children }: { readonly children: ReactNode }) {
  const { id, conference, myAdmission, splitItem } = useRoundTable().roundTable;
  // From the plenary, a latecomer gets into the right region.
  const checkInAt = (splitItem && conference.myRoundTable?.id) ?? id;
  const admits =
    Boolean(conference.myParticipation?.isSecretariat) &&
    (myAdmission.isPresiding || myAdmission.mayTakeChair || splitItem !== null);
  const { joining, reload } = useLoadedJoining(conference.id, checkInAt, admits);
  const feed = useFeed();
  useEffect(
    () => feed.onEvent(({ __typename }) => admits && __typename.startsWith("Joining") && reload()),
    [feed, admits, reload],
  );
  return <JoiningContext value={joining}>{children}</JoiningContext>;
}

/** Whether joining fills the page: before the sitting, while people can ask or wait. */
export function useIsGathering(): boolean {
  const joining = useJoining();
  const { state } = useRoundTable().roundTable;
  return state === "SCHEDULED" && joining !== null && (joining.terms.isOpen || joining.requests.length > 0);
}

export function AdmitStep() {
  const joining = useJoining()!;
  const { admit } = useAdmitting(joining);
  const { firsts } = joining;
  return (
    <NextButton
      label={t("joining.admit", { count: firsts.length })}
      note={<p className="quiet">{t("steps.thenOpen")}</p>}
      onPress={() => admit(firsts)}
    />
  );
}

/** The people who wait. Until there are any, the QR code, because the laptop may be the only screen in the room. */
export function Gathering() {
  const joining = useJoining()!;
  const { requests, terms } = joining;
  const { link, typed, code } = addressOf(terms);
  if (requests.length > 0)
    return (
      <section>
        <h1 aria-live="polite">{t("joining.waiting", { count: requests.length })}</h1>
        <Waiting joining={joining} />
      </section>
    );
  return (
    <section className="joining-invitation">
      <h1>{t("joining.scan")}</h1>
      <Qr text={link} label={t("joining.qr")} />
      <p>
        <bdi>{typed}</bdi>
      </p>
      <p className="joining-code">
        <bdi>{code}</bdi>
      </p>
      <p className="quiet">{t("joining.appearHere")}</p>
    </section>
  );
}

export function JoiningDialog({ words, onClose }: Closable & { readonly words?: string }) {
  const joining = useJoining();
  return (
    <PlainDialog title={t("desk.joining")} onClose={onClose}>
      {words && <p>{words}</p>}
      {joining && <CodePanel joining={joining} showsQr />}
    </PlainDialog>
  );
}

/** Opens the hall screen in a new window of this computer. If the browser forbids that, shows the dialog with its link. */
export function HallButton() {
  const { roundTable } = useRoundTable();
  const openDialog = useDialogs();
  const open = useAction(FacilitatorOpenHallScreenDocument);
  const show = async (): Promise<void> => {
    // Browsers allow a new window only at the moment of the click.
    const screen = window.open();
    if (!screen) return openDialog((close) => <HallScreenDialog roundTable={roundTable} onClose={close} />);
    screen.sessionStorage.clear(); // it has a copy of the chair's sign-in
    screen.opener = null;
    const outcome = await open.run({ input: { roundTableId: roundTable.id } });
    if (outcome?.kind !== "done") return screen.close();
    screen.location.replace(signInLink(outcome.success.accessCode, `/${language()}/hall/${roundTable.id}`));
  };
  return (
    <>
      <button type="button" className="button is-small is-plain" disabled={open.isBusy} onClick={() => void show()}>
        {t("joining.hall")}
      </button>
      <Problem message={open.problem} />
    </>
  );
}
