import { openRanking } from "../../support/breakout.js";
import { ask, expectSuccess, openPoll, openPresentation } from "../../support/presentation.js";
import type { SeededRandom } from "../../support/seeded-random.js";
import type { BreakoutRoundTable } from "../breakout-round-table.js";
import { type DraftingRoundTable, PARAGRAPHS, PRESENT } from "../drafting-round-table.js";

/** Zambia has the phone and Senegal the laptop. Their pages must also show what they do on other devices. */
const ACTIVE = ["ao", "bf", "gh", "ml", "sn", "zm"];

/**
 * What people do at a round table, through the API. The first paragraph of each text has a word such as `term7`, which each
 * amendment replaces with a new one. So the word on a page tells which version it shows.
 */
export class Sitting {
  /** The term that is in the text while something is decided, by the title of the text or the term of the amendment. */
  readonly termUnder = new Map<string, string>();
  /** Runs after each step. */
  pause = (): Promise<void> => Promise.resolve();
  private readonly table: BreakoutRoundTable;
  private count = 0;
  private text = { title: "", term: "" };
  private amendment = { id: "", term: "" };
  /** What must end before the next item. */
  private readonly endings: (() => Promise<unknown>)[] = [];

  constructor(
    private readonly room: DraftingRoundTable,
    private readonly random: SeededRandom,
  ) {
    this.table = room.table;
  }

  async nextItem(): Promise<void> {
    for (const end of this.endings.splice(0)) await end();
    await this.table.nextItem();
    await this.pause();
  }

  async proposeText(): Promise<void> {
    const { title, term } = (this.text = { title: this.unique("title"), term: this.unique("term") });
    const text = [`Urges bureaus to connect the ${term} posts;`, ...PARAGRAPHS.slice(2, 4)].join("\n\n");
    const kenya = await this.table.demo.delegate("ke");
    const input = { agendaItemId: this.table.itemId, title, text };
    const proposed = await expectSuccess(kenya.mutate("proposeRecommendation", input, "recommendation { id }"));
    this.room.textId = proposed.recommendation.id;
    await this.pause();
  }

  async startDrafting(): Promise<void> {
    await this.room.focus(1);
    await this.pause();
  }

  async amend(): Promise<void> {
    const term = this.unique("term");
    this.termUnder.set(term, this.text.term);
    this.amendment = { id: await this.room.replace("bj", 1, this.text.term, term), term };
    await this.pause();
    await this.some((country) => this.room.takePositions(this.amendment.id, "SUPPORT", [country]));
    await this.room.takePositions(this.amendment.id, "OPPOSE", ["cm"]);
  }

  async agree(): Promise<void> {
    await this.room.takePositions(this.amendment.id, null, ["cm"]);
    await this.asChair("agreeAmendment", { amendmentId: this.amendment.id });
    this.text.term = this.amendment.term;
  }

  async comment(): Promise<void> {
    const place = { recommendationId: this.room.textId, paragraphId: (await this.room.paragraph(1)).paragraphId };
    await this.some((one) => this.table.asDelegate(one, "postComment", { ...place, body: this.unique("comment") }));
  }

  /** Opens a vote, in which some delegations vote. Returns its id. */
  async openVote(on: "text" | "amendment"): Promise<string> {
    if (on === "text") this.termUnder.set(this.text.title, this.text.term);
    const input = { recommendationId: this.room.textId, amendmentId: on === "text" ? null : this.amendment.id };
    const { ballot } = await this.asChair("openBallot", input, "ballot { id }");
    for (const country of PRESENT.slice(0, 3)) {
      await this.table.asDelegate(country, "castVote", { ballotId: ballot.id, choice: "FOR" });
      await this.pause();
    }
    return ballot.id as string;
  }

  async finishVote(ballotId: string): Promise<void> {
    await this.table.demo.castVotes(ballotId, PRESENT.slice(3), this.random.pick(["FOR", "AGAINST"]));
    await this.asChair("closeBallot", { ballotId });
    await this.asChair("declareDecision", { ballotId });
  }

  async holdStrawPoll(): Promise<void> {
    const input = { agendaItemId: this.table.itemId, question: this.unique("question") };
    const strawPollId = (await this.asChair("openStrawPoll", input, "strawPoll { id }")).strawPoll.id as string;
    this.endings.push(() => this.asChair("closeStrawPoll", { strawPollId }));
    await this.some((one) =>
      this.table.asDelegate(one, "answerStrawPoll", { strawPollId, option: this.random.int(1, 3) }),
    );
  }

  async hearSpeakers(): Promise<void> {
    const agendaItemId = this.table.itemId;
    await this.asChair("openSpeakersList", { agendaItemId });
    await this.some((one) => this.table.asDelegate(one, "requestFloor", { agendaItemId, kind: "STATEMENT" }));
    const { intervention } = await this.asChair("callSpeaker", { agendaItemId }, "intervention { id }");
    // It is refused if the speaker is no longer called.
    this.endings.push(() => this.table.demo.chair.mutate("skipSpeaker", { interventionId: intervention.id }));
  }

  async holdBreakout(): Promise<void> {
    const { table } = this;
    await table.openBreakout();
    const ideaIds: string[] = [];
    await this.some(async (country) => ideaIds.push(await table.post(country, this.unique("idea"))));
    await table.asDelegate("ke", "supportIdea", { ideaId: ideaIds[0], isSupported: true });
    const topicIds = [await table.createTopic(this.unique("topic"), ideaIds.slice(0, 1))];
    if (this.random.maybe()) return;
    await table.createTopic(this.unique("topic"));
    const rankingId = await openRanking(table.demo.chair, table.breakoutId);
    this.endings.push(() => this.asChair("closeRanking", { rankingId }));
    await this.some((country) => table.asDelegate(country, "namePriorities", { rankingId, topicIds }));
  }

  async holdPresentation(): Promise<void> {
    const { demo, itemId } = this.table;
    const id = await openPresentation(demo.chair, itemId);
    let questionId = "";
    await this.some(async (one) => (questionId = await ask(await demo.delegate(one), id, this.unique("question"))));
    await this.table.asDelegate("ke", "supportQuestion", { questionId });
    await this.asChair("showQuestion", { questionId });
    if (this.random.maybe()) return;
    const pollId = await openPoll(demo.chair, id);
    this.endings.push(() => this.asChair("closePoll", { pollId }));
    // Not the people at the pages: no event tells them of an answer that they gave on another device.
    for (const country of ["ke", "ml"]) await this.table.asDelegate(country, "answerPoll", { pollId, choices: [1] });
  }

  private async asChair(name: string, input: object, fields?: string): Promise<any> {
    const result = await expectSuccess(this.table.demo.chair.mutateAsRead(name, input, fields));
    await this.pause();
    return result;
  }

  private async some(act: (country: string) => Promise<unknown>): Promise<void> {
    for (const country of this.random.sample(ACTIVE, 2)) {
      await act(country);
      await this.pause();
    }
  }

  private unique(word: string): string {
    return `${word}${(this.count += 1)}`;
  }
}
