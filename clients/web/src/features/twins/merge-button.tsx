import { TextsMergeDocument } from "../../api/generated/twins.js";
import { t } from "../../messages/messages.js";
import { labelOfAction } from "../chair/actions.js";
import { hasOpenChanges } from "../chair/disagreement.js";
import { NextButton } from "../chair/next-button.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { translatingAction } from "../chair/translating-action.js";
import { useAct } from "../chair/use-act.js";
import { useDiscuss } from "../chair/use-discuss.js";
import { inputOf, type MergePlan } from "./merge-plan.js";
import { useMergePlan } from "./use-merge-plan.js";
import { type Pair, useTwins } from "./use-twins.js";

/** Merges the two texts, or leads to what must happen first. The way out stands beside it. */
export function MergeButton({ pair }: { readonly pair: Pair }) {
  const { roundTable, item, goTo } = useRoundTable();
  const { sources, plan, title, forget } = useMergePlan(pair);
  const { act, report } = useAct();
  const discuss = useDiscuss();
  const note = (sentence: string) => (
    <p className="step-choice">
      <span className="quiet">{sentence}</span>
      <WayOut pair={pair} />
    </p>
  );
  if (!sources) return <NextButton label={t("page.loading")} note={note("")} />;
  const amended = sources.find(hasOpenChanges);
  if (amended)
    return (
      <NextButton
        key="discuss"
        label={t("steps.discussText")}
        note={note(
          t("twins.changesFirst", { title: item!.recommendations.find(({ id }) => id === amended.id)!.title }),
        )}
        onPress={async () => (await discuss(amended.id)) && goTo({})}
      />
    );
  if (!plan) {
    const translating = translatingAction(roundTable, sources);
    const label = labelOfAction(translating);
    return <NextButton key={label} label={label} note={note(t("twins.translateFirst"))} onPress={translating.run} />;
  }
  const merge = async (planned: MergePlan): Promise<void> => {
    const input = { ...inputOf(planned), agendaItemId: item!.id, title: title.text.trim() || title.present };
    const merged = (await act(TextsMergeDocument, { input }))?.recommendation;
    if (!merged) return;
    forget();
    report(t("twins.done"), null);
    const [difference] = merged.amendments;
    if (difference) await discuss(merged.id, difference.paragraph?.paragraphId);
    goTo({}, { replace: true });
  };
  return (
    <NextButton
      key={sources.map(({ currentVersion }) => currentVersion.id).join()}
      label={t("steps.merge")}
      note={note(t("twins.inBrackets"))}
      onPress={() => merge(plan)}
    />
  );
}

function WayOut({ pair }: { readonly pair: Pair }) {
  const { item, goTo } = useRoundTable();
  const { pairs, keepApart } = useTwins(item);
  const { report } = useAct();
  const isAsked = pairs.some((twins) => twins.every((id) => pair.includes(id)));
  const leave = (): void => {
    if (isAsked) {
      const takeBack = keepApart(pair);
      report(t("twins.keptApart"), () => Promise.resolve((takeBack(), null)));
    }
    goTo({});
  };
  return (
    <button type="button" className="button is-plain" onClick={leave}>
      {t(isAsked ? "twins.keepApart" : "page.back")}
    </button>
  );
}
