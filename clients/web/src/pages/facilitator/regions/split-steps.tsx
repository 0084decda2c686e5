import { lazy } from "react";
import { useLocation } from "wouter";
import { NextButton } from "../../../features/chair/next-button.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import { MessageToAll } from "./message-to-all.js";

const ReturnDialog = lazy(() => import("./return-dialog.js"));

/** The filled button of the plenary while the regions meet. */
export function BringBackStep() {
  const { conference, splitItem } = useRoundTable().roundTable;
  const ask = useOpening()(ReturnDialog, { itemId: splitItem!.id });
  if (!conference.myParticipation?.isSecretariat) return <NextButton label={t("split.awaitSecretariat")} />;
  return <NextButton label={`${t("split.bringBack")} …`} note={<MessageToAll />} onPress={ask} />;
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
