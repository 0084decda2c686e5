import { FacilitatorCallAttendanceDocument } from "../../../api/generated/facilitator-actions.js";
import { JoiningCloseDocument, JoiningOpenDocument } from "../../../api/generated/joining.js";
import { PeopleOfSeatsDocument } from "../../../api/generated/people.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { possibleSteps } from "../../../features/chair/possible-steps.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { useJoining } from "../../../features/joining/use-joining.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { locale, t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { causeOf } from "../../../parts/failure.js";
import { nameOf } from "../../../parts/names.js";
import { useTakeBackPresence } from "./correct-attendance.js";
import { JoiningDialog } from "./joining.js";
import { PersonDialog } from "./person-dialog.js";
import { ChangeCountryDialog, RemoveDialog, type SeatProps, WithoutDeviceDialog } from "./seat-dialogs.js";

export function usePeopleActions(): ChairAction[] {
  const { roundTable } = useRoundTable();
  const joining = useJoining();
  const needs = useNeeds();
  const opening = useOpening();
  const { act } = useAct();
  const mayMark = needs.chair ?? unless(possibleSteps(roundTable, null, null).allPresent, needs.open);
  const admits = needs.notOver ?? unless(joining, "notSecretariat");
  const variables = { input: { conferenceId: roundTable.conference.id }, locale: locale() };
  return [
    action(
      "allPresent",
      mayMark ??
        unless(
          roundTable.seats.some(({ isPresent }) => !isPresent),
          "allPresent",
        ),
      useAllPresent(),
    ),
    action("addWithoutDevice", admits ?? needs.noVote, opening(WithoutDeviceDialog, {})),
    action("addTranslator", admits, opening(JoiningDialog, { words: t("mend.translatorWords") })),
    action("joiningCode", admits, opening(JoiningDialog, {})),
    joining?.terms.isOpen
      ? action("closeJoining", admits, () => act(JoiningCloseDocument, variables))
      : action("openJoining", admits, () => act(JoiningOpenDocument, variables)),
  ];
}

/** Returns the actions on a delegation in the list. Without one, they only say where to find them. */
export function useSeatActions(): (seat?: SeatProps) => ChairAction[] {
  const needs = useNeeds();
  const opening = useOpening();
  const admits = unless(useJoining(), "notSecretariat");
  return (seat) => {
    const lack = needs.notOver ?? admits ?? unless(seat, "noSeat");
    const ofPeople = lack ?? unless(seat?.people.length, "noSeat");
    const words = t("mend.newPhoneWords", { name: seat ? nameOf(seat.delegation) : "" });
    return [
      action(
        "changeCountry",
        ofPeople ?? needs.noVote ?? unless(seat?.delegation.kind === "MEMBER", "noSeat"),
        opening(ChangeCountryDialog, seat!),
      ),
      action("newPhone", ofPeople, opening(JoiningDialog, { words })),
      action("changePerson", ofPeople, opening(PersonDialog, seat!)),
      action("removeDelegation", lack ?? needs.noVote, opening(RemoveDialog, seat!)),
    ];
  };
}

/** Returns a function that marks all delegations as present. Those without members are left out: nobody can be there for them. */
function useAllPresent(): () => Promise<void> {
  const { urql } = useApp().api;
  const { id, seats } = useRoundTable().roundTable;
  const { act, report } = useAct();
  const takeBack = useTakeBackPresence();
  return async () => {
    const { data, error } = await queryServer(urql, PeopleOfSeatsDocument, { id });
    if (error) return report(causeOf(error), null);
    const staffed = new Set(
      data?.roundTable?.seats.flatMap(({ delegation }) => (delegation.delegates.length > 0 ? delegation.id : [])),
    );
    const absent = seats.filter(({ isPresent, delegation }) => !isPresent && staffed.has(delegation.id));
    const ids = absent.map(({ delegation }) => delegation.id);
    const input = { roundTableId: id, entries: ids.map((delegationId) => ({ delegationId, isPresent: true })) };
    if (ids.length === 0) report(t("allHere.nobody"), null);
    else if (await act(FacilitatorCallAttendanceDocument, { input })) report(t("allHere.done"), () => takeBack(ids));
  };
}
