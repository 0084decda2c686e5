import { ProposalsOfText } from "../../../features/amendments/waiting-proposals.js";
import { originOf } from "../../../features/chair/origin.js";
import { isAdopted } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { TextDetails } from "../../../features/chair/types.js";
import { News } from "../../../features/comments/news.js";
import { StaffCorrigenda } from "../../../features/corrigenda/staff-corrigenda.js";
import { DraftingGroups } from "../../../features/drafting-group/groups.js";
import { OutdatedTitleOf } from "../../../features/translation/outdated.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { nameOf } from "../../../parts/names.js";
import { Corrected } from "../../../parts/text/corrected.js";
import { References } from "../amendments/references.js";
import { Resolution } from "./resolution.js";
import { TextHistory } from "./text-history.js";

/** A text that is not on the screens, with its amendments in their places. */
export function TextPanel({ text }: { readonly text: TextDetails }) {
  const { mayPreside } = useRoundTable();
  return (
    <>
      <Authors text={text} />
      <OutdatedTitleOf version={text.currentVersion} />
      <Corrected text={text} paragraphId={null} />
      <Corrigenda text={text} />
      <DraftingGroups text={text} mayPreside={mayPreside} />
      <News amendments={text.amendments} />
      {text.waitingProposals.length > 0 && <ProposalsOfText viewer={null} text={text} />}
      <References text={text} />
      <Resolution text={text} />
      <TextHistory text={text} />
    </>
  );
}

/** They also stand above the result, because a link to an adopted text leads there. */
export function Corrigenda({ text, ...props }: { readonly text: TextDetails; readonly hidesOffer?: boolean }) {
  const { conference } = useRoundTable().roundTable;
  const canHaveAny = isAdopted(text) || text.originCorrigenda.length > 0;
  return canHaveAny && <StaffCorrigenda textId={text.id} conferenceId={conference.id} {...props} />;
}

const Authors = ({ text }: { readonly text: TextDetails }) => (
  <p className="above small">
    {originOf(text)}
    {text.enteredBy && <> · {t("text.enteredBy", { name: text.enteredBy })}</>}
    {text.disownedAt && <> · {t("text.disowned", { name: nameOf(text.enteredFor!) })}</>}
    {text.sponsors.length > 1 && (
      <> · {t("text.sponsors", { names: list(text.sponsors.map(({ delegation }) => nameOf(delegation))) })}</>
    )}
    {text.state !== "PROPOSED" && <> · {stateOf(text)}</>}
  </p>
);

/** The API also calls a text endorsed that the plenary, or a lone round table, has written itself. */
const stateOf = ({ state, origins }: TextDetails): string =>
  state === "ENDORSED" && origins.length > 0 ? t("text.endorsed") : enumLabel("textState", state);
