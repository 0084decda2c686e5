import { useId } from "react";
import { ChangeRunningSplitDocument } from "../../../api/generated/regions.js";
import type { SplitRegionsQuery } from "../../../api/generated/types.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { StepButton } from "../../../parts/forms/step-button.js";

export type Split = Extract<SplitRegionsQuery["node"], { __typename: "AgendaItem" }>;

export interface LateRegion {
  readonly id: string;
  readonly name: string;
  readonly members: readonly Split["roundTable"]["seats"][number]["delegation"][];
}

/** Returns the regions that have members, but have not started. One whose round table has ended or seats none of them cannot. */
export function lateRegionsOf({ roundTable: { conference, seats } }: Split): LateRegion[] {
  return conference.regions.flatMap(({ id, name, isMeeting, roundTable }) => {
    if (isMeeting || roundTable?.state === "CLOSED" || roundTable?.state === "CANCELLED") return [];
    const members = seats
      .map(({ delegation }) => delegation)
      .filter(({ kind, region }) => kind === "MEMBER" && region?.id === id)
      .filter((member) => roundTable?.seats.some(({ delegation }) => delegation.id === member.id) ?? true);
    return members.length > 0 ? [{ id, name, members }] : [];
  });
}

interface LateRegionCardProps {
  readonly itemId: string;
  readonly region: LateRegion;
  /** How many regions would start. The server starts them together. */
  readonly count: number;
  readonly onStart: () => void;
}

/** The card of a region that has gained its members after the split. */
export function LateRegionCard({ itemId, region, count, onStart }: LateRegionCardProps) {
  const heading = useId();
  const action = useAction(ChangeRunningSplitDocument);
  const start = async (): Promise<void> => {
    if ((await action.run({ input: { agendaItemId: itemId, startsRegions: true } }))?.kind === "done") onStart();
  };
  return (
    <section className="wall-card" aria-labelledby={heading} data-card="late">
      <h2 id={heading} dir="auto">
        {region.name}
      </h2>
      <div className="wall-content">
        <h3>{t("split.notMeeting")}</h3>
        <p className="small quiet">{list(sortNames(region.members.map(nameOf)))}</p>
      </div>
      <div className="wall-step" data-waiting>
        <p className="wall-waiting">
          <Icon name="bell" /> {t("wall.waiting")}
        </p>
        <Problem message={action.problem} />
        <StepButton isPlain label={t("split.start", { count })} isBusy={action.isBusy} onPress={() => void start()} />
      </div>
    </section>
  );
}
