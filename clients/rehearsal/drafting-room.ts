import type { Live } from "../sdk/live.js";
import type { Session } from "../sdk/session.js";
import { OPERATIONS } from "./operations.js";
import { Stopped } from "./pace.js";
import type { Person } from "./person.js";
import { SeededRandom } from "./random.js";
import type { Simulation } from "./simulation.js";
import { type OpenAmendment, readTextOnScreen } from "./text-on-screen.js";

export type Stance = "SUPPORT" | "OPPOSE";

interface Place {
  readonly id: string;
  readonly code: string;
  readonly liveCursor: string;
  readonly chair: Person;
  /** Refs of the delegations that the simulation controls. */
  readonly simulated: ReadonlySet<string>;
  readonly seed: number;
}

interface DraftingEvent {
  readonly __typename: string;
  readonly paragraphId?: string | null;
  readonly ballot?: { readonly id: string; readonly mode: string; readonly amendment: { readonly id: string } | null };
}

interface Room {
  readonly focus: { readonly recommendationId: string; readonly paragraphId: string | null } | null;
  readonly seats: readonly { isPresent: boolean; delegation: { id: string; country: { code: string } | null } }[];
}

/** The simulated chair goes on if the person who took over has done nothing for this long, in real milliseconds. */
const PATIENCE_MS = 300_000;

/**
 * The simulated delegations of a round table while a text is on the screens. They take positions on the paragraph in focus,
 * whether the simulated chair put it there or a person with the chair's access code.
 */
export class DraftingRoom {
  /** The stances by delegation, for each amendment that has them yet. */
  readonly stances = new Map<string, ReadonlyMap<string, Stance>>();
  /** Amendments in a wording on which the positions are taken. */
  private readonly answered = new Set<string>();
  /** Paragraphs that the simulated chair has taken up, until their events arrive. */
  private readonly ownSteps = new Set<string>();
  /** When a person last acted as the chair; null while the simulated chair presides. */
  private takenOverAt: number | null = null;
  private reactions = Promise.resolve();
  private readonly live: Live;

  constructor(
    private readonly simulation: Simulation,
    private readonly place: Place,
    session: Session,
  ) {
    this.live = session.resume<{ roundTableEvents: DraftingEvent }>({
      query: OPERATIONS["DraftingSteps"]!,
      variables: { roundTableId: place.id },
      after: place.liveCursor,
      load: () => Promise.resolve(null),
      onEvent: ({ data, errors }) => {
        if (data) this.handleEvent(data.roundTableEvents);
        else simulation.statistics.addError(`DraftingSteps: ${errors[0]?.message ?? "an empty message"}`);
      },
    });
  }

  /** Puts a paragraph on the screens as the simulated chair. Returns whether that worked. */
  async takeUp(recommendationId: string, paragraphId: string): Promise<boolean> {
    this.ownSteps.add(paragraphId);
    const result = await this.simulation.mutate(this.place.chair, "FocusParagraph", { recommendationId, paragraphId });
    if (!result) this.ownSteps.delete(paragraphId);
    return result !== null;
  }

  /** Lets the delegations that are present answer the open amendments to the paragraph in focus. */
  async takePositions(): Promise<void> {
    const { simulation, place } = this;
    const { focus, present } = await this.readRoom();
    const text = focus && (await readTextOnScreen(simulation, place.chair, focus.recommendationId));
    const amendments = text?.paragraphs.find(({ id }) => id === focus!.paragraphId)?.amendments ?? [];
    for (const amendment of amendments) {
      const key = `${amendment.id} ${amendment.wordingHash}`;
      if (this.answered.has(key)) continue;
      this.answered.add(key);
      const stances = [...this.stancesOn(amendment, [...present.keys()])].filter(([who]) => who !== amendment.proposer);
      await Promise.all(
        stances.map(async ([who, stance], index) => {
          await simulation.pace.pause(2 + (10 * index) / stances.length);
          const input = { amendmentId: amendment.id, wordingHash: amendment.wordingHash, stance };
          await simulation.mutate(simulation.head(who), "TakePosition", input);
        }),
      );
    }
  }

  /** Returns once no person goes through a text as the chair. */
  async waitForChair(): Promise<void> {
    while (this.takenOverAt !== null) {
      await this.simulation.pace.wait(1_000);
      const { focus } = await this.readRoom();
      if (focus && performance.now() - this.takenOverAt < PATIENCE_MS) continue;
      this.takenOverAt = null;
      this.simulation.report(this.place.code, "the simulated chair goes on");
    }
  }

  end(): void {
    this.live.stop();
  }

  private handleEvent({ __typename, paragraphId, ballot }: DraftingEvent): void {
    const isByPerson = __typename === "ParagraphFocusedEvent" && !this.ownSteps.delete(paragraphId ?? "");
    if (this.takenOverAt === null) {
      if (!isByPerson) return;
      this.simulation.report(this.place.code, "a person chairs the drafting, and the simulated chair waits");
    }
    this.takenOverAt = performance.now();
    this.reactions = this.reactions
      .then(() => (ballot ? this.vote(ballot) : this.takePositions()))
      .catch((error: unknown) => {
        if (!(error instanceof Stopped)) this.simulation.statistics.addError(String(error));
      });
  }

  /** In a recorded vote that a person has opened, delegations vote against what they oppose, and otherwise in favour. */
  private async vote({ id: ballotId, mode, amendment }: NonNullable<DraftingEvent["ballot"]>): Promise<void> {
    if (mode !== "RECORDED" || this.simulation.ownBallotIds.has(ballotId)) return;
    const stances = this.stances.get(amendment?.id ?? "");
    const present = [...(await this.readRoom()).present.keys()];
    await Promise.all(
      present.map(async (who, index) => {
        await this.simulation.pace.pause(2 + (20 * index) / present.length);
        const choice = stances?.get(who) === "OPPOSE" ? "AGAINST" : "FOR";
        if (await this.simulation.mutate(this.simulation.head(who), "CastVote", { ballotId, choice }))
          this.simulation.statistics.votes += 1;
      }),
    );
  }

  /** Without a script, the seed and the words decide. Half of all wordings find no opposition. */
  private stancesOn({ id, text }: OpenAmendment, present: readonly string[]): ReadonlyMap<string, Stance> {
    if (!this.stances.has(id)) {
      const random = SeededRandom.forPart(this.place.seed, text ?? "");
      const opposition = random.maybe(0.5) ? 0 : 0.4;
      const answering = random.sample(present, Math.ceil(present.length * 0.7));
      this.stances.set(id, new Map(answering.map((who) => [who, random.maybe(opposition) ? "OPPOSE" : "SUPPORT"])));
    }
    return this.stances.get(id)!;
  }

  /** Returns the focus, and the ids of the simulated delegations that are present by their refs. */
  async readRoom(): Promise<{ focus: Room["focus"]; present: Map<string, string> }> {
    const { chair, id: roundTableId, simulated } = this.place;
    const result = await this.simulation.query<{ roundTable: Room | null }>(chair, "RoomInFocus", { roundTableId });
    const { focus = null, seats = [] } = result?.roundTable ?? {};
    const present = new Map<string, string>();
    for (const { isPresent, delegation } of seats) {
      const ref = delegation.country?.code.toLowerCase() ?? "";
      if (isPresent && simulated.has(ref)) present.set(ref, delegation.id);
    }
    return { focus, present };
  }
}
