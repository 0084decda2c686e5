import { NextButton } from "../../../features/chair/next-button.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { LastChange } from "../../../features/chair/undo.js";
import { asksFirst } from "../../../features/region-step/step-words.js";
import { subjectsOf } from "../../../features/region-step/use-steps.js";
import { commonStep } from "../../../features/wall/common-step.js";
import { CARDS_ON_PAGE, isLoaded, type WallState } from "../../../features/wall/use-wall.js";
import { rangeOf } from "../../../features/wall/wall.js";
import { t } from "../../../messages/messages.js";
import { MessageToAll } from "./message-to-all.js";
import { useAskToReturn } from "./split-steps.js";

interface WallFooterProps {
  readonly wall: WallState;
  /** Whether the list of the regions has loaded. */
  readonly hasRegions: boolean;
}

/** The bar below the wall. Its filled button takes a step in all regions that wait for it. */
export function WallFooter(props: WallFooterProps) {
  const { roundTable, mayPreside } = useRoundTable();
  return (
    <footer className="steps" aria-label={t("steps.title")}>
      <LastChange />
      {roundTable.conference.myParticipation?.isSecretariat ? (
        <StepOfAll {...props} />
      ) : mayPreside ? (
        <NextButton label={t("split.awaitSecretariat")} />
      ) : (
        <p className="step-note steps-follow">{t("steps.follow")}</p>
      )}
    </footer>
  );
}

function StepOfAll({ wall, hasRegions }: WallFooterProps) {
  const askToReturn = useAskToReturn();
  const regions = wall.cards.filter(isLoaded).map((card) => ({ ...card, guidance: card.guidance! }));
  const isLoading = !hasRegions || wall.cards.some((card) => !isLoaded(card) && !card.store.getState().problem);
  const common = commonStep(regions);
  const bringBack = `${t("split.bringBack")} …`;
  const isReturn = !isLoading && common.kind === "return";
  const note = (
    <>
      <div className="split-foot">
        <MessageToAll />
        {!isReturn && (
          <button type="button" className="button is-plain" onClick={askToReturn}>
            {bringBack}
          </button>
        )}
      </div>
      {wall.count > CARDS_ON_PAGE && <p className="small quiet">{t("wall.covers", rangeOf(wall.page, wall.count))}</p>}
    </>
  );
  if (isLoading) return <NextButton label={t("page.loading")} note={note} />;
  if (common.kind === "return") return <NextButton label={bringBack} note={note} onPress={askToReturn} />;
  if (common.kind === "await") return <NextButton label={t(`regionStep.await.${common.awaited}`)} note={note} />;
  const steps = common.regions.map(({ step }) => step);
  const areClosed = steps.every((step) => step.kind === "end" && step.ballots.every(({ state }) => state === "CLOSED"));
  const verb = t(`wall.all.${areClosed ? "announce" : common.kind}`, { count: steps.length });
  const label = steps.some(asksFirst) ? `${verb} …` : verb;
  const isBusy = common.regions.some(({ attempt }) => attempt.isBusy);
  const take = (): void => wall.take(label, common.regions);
  return (
    <NextButton label={label} subject={steps.flatMap(subjectsOf).join()} note={note} isBusy={isBusy} onPress={take} />
  );
}
