import { lazy } from "react";
import { useLocation } from "wouter";
import { NextButton } from "../../../features/chair/next-button.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";

const ReturnDialog = lazy(() => import("./return-dialog.js"));

/** Returns a function that opens the dialog of the return. */
export function useAskToReturn(): () => void {
  return useOpening()(ReturnDialog, { itemId: useRoundTable().roundTable.splitItem?.id ?? "" });
}

/** The filled button of the plenary while the regions meet, if the page shows something else than the wall. */
export function BringBackStep() {
  const { conference } = useRoundTable().roundTable;
  const ask = useAskToReturn();
  if (!conference.myParticipation?.isSecretariat) return <NextButton label={t("split.awaitSecretariat")} />;
  return <NextButton label={`${t("split.bringBack")} …`} onPress={ask} />;
}

/** The filled button of a region that has finished. */
export function AwaitReturnStep() {
  const { conference } = useRoundTable().roundTable;
  const [, navigate] = useLocation();
  const note = <p className="quiet">{t("split.resultsGoBack")}</p>;
  const own = conference.myRoundTable;
  if (own?.kind !== "PLENARY") return <NextButton label={t("split.awaitReturn")} note={note} />;
  return <NextButton label={t("split.allRegions")} note={note} onPress={() => navigate(`/table/${own.id}`)} />;
}

/** The filled button of a region after the return. */
export function ToPlenaryStep() {
  const { id, kind, title } = useRoundTable().roundTable.conference.myRoundTable!;
  const [, navigate] = useLocation();
  const label = kind === "PLENARY" ? t("split.toPlenary") : t("moving.goTo", { title });
  return <NextButton label={label} onPress={() => navigate(`/table/${id}`)} />;
}
