import { EndChairCallDocument } from "../../api/generated/regions.js";
import { SecretariatAppointDocument } from "../../api/generated/secretariat.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { useDialogs } from "../../parts/forms/dialog.js";
import { Problem } from "../../parts/problem.js";
import { RulingDialog } from "../chair/ruling-dialog.js";
import type { Region } from "./card.js";
import { LeadDialog } from "./lead-dialog.js";
import type { Loaded } from "./use-wall.js";

interface CallsProps {
  readonly loaded: Loaded;
  readonly mayAnswer: boolean;
}

export const isCalling = ({ chairCalls, speaker }: Region): boolean =>
  chairCalls.length > 0 || speaker?.kind === "POINT_OF_ORDER";

/** Who in a region asks for the chair: with a point of order, a call or an offer to lead. */
export function Calls({ loaded, mayAnswer }: CallsProps) {
  const { speaker, chairCalls } = loaded.region;
  const openDialog = useDialogs();
  if (!isCalling(loaded.region)) return null;
  const rule = (isUpheld: boolean) => (): void =>
    openDialog((close) => <RulingDialog interventionId={speaker!.id} isUpheld={isUpheld} onClose={close} />);
  return (
    <ul className="wall-calls" tabIndex={mayAnswer ? undefined : 0}>
      {speaker?.kind === "POINT_OF_ORDER" && (
        <li>
          <span>{t("wall.pointOfOrder", { name: speaker.delegation.name })}</span>
          {mayAnswer && (
            <p>
              <Answer label={t("wall.uphold")} name={speaker.delegation.name} onPress={rule(true)} />
              <Answer label={t("wall.reject")} name={speaker.delegation.name} onPress={rule(false)} />
            </p>
          )}
        </li>
      )}
      {chairCalls.map((call) => (
        <Call key={call.delegation.id} call={call} loaded={loaded} mayAnswer={mayAnswer} />
      ))}
    </ul>
  );
}

function Call({ call, loaded, mayAnswer }: CallsProps & { readonly call: Region["chairCalls"][number] }) {
  const { id: roundTableId, region } = loaded;
  const { id: delegationId, name } = call.delegation;
  const openDialog = useDialogs();
  const [end, appoint] = [useAction(EndChairCallDocument), useAction(SecretariatAppointDocument)];
  const isOffer = call.reason === "OFFER_TO_LEAD";
  const participationId = call.participation.id;
  const accept = (): void => {
    // The dialog ends the appointment of an earlier lead.
    if (region.appointments.some(({ role }) => role === "VICE_CHAIR"))
      openDialog((close) => (
        <LeadDialog id={roundTableId} name={loaded.name} offeredId={participationId} onClose={close} />
      ));
    else void appoint.run({ input: { roundTableId, participationId, role: "VICE_CHAIR" } });
  };
  const clear = (): void => void end.run({ input: { roundTableId, delegationId } });
  return (
    <li>
      <span>{t(isOffer ? "wall.offers" : "wall.calls", { name })}</span>
      {mayAnswer && (
        <p>
          {isOffer && <Answer label={t("wall.accept")} name={name} onPress={accept} />}
          <Answer label={t(isOffer ? "wall.decline" : "wall.done")} name={name} onPress={clear} />
        </p>
      )}
      <Problem message={appoint.problem ?? end.problem} />
    </li>
  );
}

function Answer({
  label,
  name,
  onPress,
}: {
  readonly label: string;
  readonly name: string;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" className="button is-small is-plain" onClick={onPress}>
      {label}
      <span className="unseen"> ({name})</span>
    </button>
  );
}
