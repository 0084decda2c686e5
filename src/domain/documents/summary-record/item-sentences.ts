import type { Context } from "../../../platform/graphql/context.js";
import { textIn } from "../../../platform/graphql/locale.js";
import type { Ballot } from "../../ballot/ballot.entity.js";
import { BallotState, Outcome } from "../../ballot/ballot.enums.js";
import { allBallotsOf, decisionOf, motionSymbol } from "../../ballot/ballot.loaders.js";
import { maySeeDecision, maySeeVotes } from "../../ballot/ballot.policy.js";
import { annulmentOf, intentionsOf } from "../../ballot/procedure/procedure.loaders.js";
import { tallyOf } from "../../ballot/proof.js";
import { participationById } from "../../conference/conference.loaders.js";
import { CHAIR_POSITION } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { isAgreement } from "../../drafting/agreement.loaders.js";
import { presentationOfItem, speakersOf } from "../../presentations/presentation.loaders.js";
import { amendmentsOf } from "../../recommendation/amendments/amendment.loaders.js";
import { amendmentSymbol } from "../../recommendation/amendments/amendment.rules.js";
import { ParagraphKind } from "../../recommendation/paragraphs/paragraph.enums.js";
import { type Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { recommendationsOfItem } from "../../recommendation/recommendation.loaders.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { type RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import type { StrawPoll } from "../../straw-polls/straw-poll.entity.js";
import { loadCounts, loadSubject, strawPollsOf } from "../../straw-polls/straw-poll.loaders.js";
import { optionsOf, questionOf, replacedWordsOf } from "../../straw-polls/straw-poll.rules.js";
import { isMessageKey, type MessageKey, type Wording } from "../wording.js";
import { amendmentSentences } from "./amendment-sentences.js";
import { breakoutSentences } from "./breakout-sentences.js";
import { editorialSentences } from "./correction-sentences.js";
import { groupSentences } from "./drafting-sentences.js";
import { itemStateSentence } from "./item-state-sentence.js";
import { moveSentences } from "./move-sentences.js";
import { pollSentences } from "./poll-sentences.js";
import { bodyName, delegationName, type TimedSentence } from "./sentence-parts.js";
import { sponsorSentences } from "./sponsor-sentences.js";
import { speechesOf } from "./summary-record.loaders.js";
import type { SummarySentence } from "./summary-record.types.js";
import { meaningOfYes } from "../../ballot/opening/meaning-of-yes.rules.js";
import { resultOf } from "../../ballot/motion.rules.js";
import { Motion } from "../../ballot/motion.types.js";
import { consensusRemarks, enteredAnswers, enteredVotes, speechSentence } from "./spoken-sentences.js";

/** Returns the sentences about an agenda item: its presentation, polls and breakout, then texts, speakers, straw polls and decisions by time, then what became of them. */
export async function itemSentences(
  context: Context,
  wording: Wording,
  roundTable: RoundTable,
  item: AgendaItem,
): Promise<SummarySentence[]> {
  const writer = new SentenceWriter(context, wording, await bodyName(context, wording, roundTable));
  const speeches = await context.load(speechesOf, item.id);
  const polls = await context.load(strawPollsOf, item.id);
  const texts = (await context.load(recommendationsOfItem, item.id)).filter(
    ({ state }) => state !== RecommendationState.DRAFT,
  );
  const timed = await Promise.all([
    ...texts.map((one) => writer.text(one)),
    moveSentences(context, wording, item),
    ...speeches.map((one) => speechSentence(context, wording, one)),
    ...polls.filter(({ closedAt }) => closedAt).map((one) => writer.strawPoll(one)),
  ]);
  const asked = [
    ...(await pollSentences(context, wording, item)),
    ...(await breakoutSentences(context, wording, item)),
  ];
  const facts = {
    state: item.state,
    texts,
    wasDiscussed: asked.length + speeches.length + polls.length > 0,
    isRoundTableClosed: roundTable.state === RoundTableState.CLOSED,
  };
  return [
    ...(await writer.presentation(item)),
    ...asked,
    ...timed.flat().sort((a, b) => a.at.getTime() - b.at.getTime()),
    ...texts.flatMap((text) => writer.finalState(text)),
    { source: item, text: itemStateSentence(wording, facts) },
  ];
}

class SentenceWriter {
  constructor(
    private readonly context: Context,
    private readonly wording: Wording,
    private readonly body: string,
  ) {}

  async presentation(item: AgendaItem): Promise<SummarySentence[]> {
    const { context, wording } = this;
    const source = await context.load(presentationOfItem, item.id);
    const speakers = source ? await context.load(speakersOf, source.id) : [];
    if (!source || speakers.length === 0) return [];
    const names = await Promise.all(
      speakers.map(
        async (one) => one.name ?? (await context.load(participationById, one.participationId!))!.displayName,
      ),
    );
    return [{ source, text: wording.text("record.presentation", { names: wording.list(names) }) }];
  }

  async strawPoll(source: StrawPoll): Promise<TimedSentence> {
    const { context, wording } = this;
    const [counts, subject] = await Promise.all([loadCounts(context, source), loadSubject(context, source)]);
    const { number, kind } = subject?.paragraph ?? {};
    const unnumbered = kind === ParagraphKind.PREAMBULAR ? "record.onPreamble" : "record.onText";
    const parts = [
      wording.text("record.strawPoll", { question: questionOf(source, wording.locale) }),
      ...(source.correctedQuestion === null ? [] : [wording.text("record.strawPollCorrected")]),
      // One letter turns a name into another. A script without capitals does not show which words are names.
      ...replacedWordsOf(source)
        .filter(({ asked }) => !/^\p{Ll}/u.test(asked))
        .map((words) => wording.text("record.strawPollWord", { ...words })),
      ...(subject
        ? [
            wording.text(number ? "record.onParagraph" : unnumbered, {
              symbol: subject.text.symbol,
              number: number ?? "",
            }),
          ]
        : []),
      ...optionsOf(source, wording.locale).map((name, index) =>
        wording.text("record.option", { name, count: counts[index]! }),
      ),
      ...(await enteredAnswers(context, wording, source)),
    ];
    return { source, text: parts.join(" "), at: source.openedAt };
  }

  async text(source: Recommendation): Promise<TimedSentence[]> {
    const { context, wording } = this;
    const { id, symbol, proposedAt: at } = source;
    const [amendments, ballots] = await Promise.all([context.load(amendmentsOf, id), context.load(allBallotsOf, id)]);
    const symbols = new Map(amendments.map((one) => [one.id, amendmentSymbol(symbol, one.number)]));
    const others = await Promise.all([
      this.entryByStaff(source),
      amendmentSentences(context, wording, source),
      editorialSentences(context, wording, source),
      groupSentences(context, wording, source),
      ...ballots.map((one) => this.decision(one, one.amendmentId ? symbols.get(one.amendmentId)! : symbol)),
    ]);
    const title = textIn(wording.locale, source.title, source.titleTranslations);
    const isChairs = (await context.load(delegationById, source.proposedById))!.position === CHAIR_POSITION;
    const proposed = isChairs ? "record.chairsText" : "record.text";
    // A withdrawn text may never have been proposed.
    const keys: MessageKey[] = [
      source.state === RecommendationState.WITHDRAWN && ballots.length === 0 ? "record.withdrawnText" : proposed,
    ];
    // Conference files can contain texts that were adopted without Rotunda.
    const isAdopted = [RecommendationState.ADOPTED, RecommendationState.FORWARDED].includes(source.state);
    if (isAdopted && ballots.length === 0) keys.push("record.adoptedWithoutBallot");
    const sentences: TimedSentence[] = [
      ...keys.map((key) => ({ source, at, text: wording.text(key, { symbol, title, body: this.body }) })),
      ...others.flat(),
    ];
    sentences[0]!.text = [sentences[0]!.text, ...(await sponsorSentences(context, wording, source))].join(" ");
    const counted = ballots.filter(({ state }) => state === BallotState.CLOSED || state === BallotState.DECLARED);
    // A ballot has no sentence until it is declared, so the wording waits for that too.
    const adopting = counted.findLast((one) => !one.amendmentId && !one.motionId);
    const reporting = ballots.length > 0 ? sentences.find((one) => one.source === adopting) : sentences[1];
    if (isAdopted && reporting) reporting.adoption = { text: source, locale: wording.locale };
    const last = counted.at(-1);
    if (source.state === RecommendationState.NOT_ADOPTED && last?.motionId && last.declaredAt)
      sentences.push({ source, at: last.declaredAt, text: wording.text("record.nothingRetained", { symbol }) });
    return sentences;
  }

  /** Only states that no ballot explains have a sentence, such as WITHDRAWN. */
  finalState(source: Recommendation): SummarySentence[] {
    const key = `record.${source.state}`;
    return isMessageKey(key) ? [{ source, text: this.wording.text(key, { symbol: source.symbol }) }] : [];
  }

  /** Everybody reads the same record, so it contains only what the role with the fewest rights may see. */
  private async decision(source: Ballot, symbol: string): Promise<TimedSentence[]> {
    if (!source.declaredAt || !maySeeDecision("OBSERVER", source)) return [];
    const { context, wording } = this;
    const remarks = [...(await this.annulment(source)), ...(await consensusRemarks(context, wording, source))];
    if (await isAgreement(context, source)) {
      const key = source.state === BallotState.ANNULLED ? "record.agreementUndone" : "record.agreement";
      return [{ source, text: [wording.text(key, { symbol }), ...remarks].join(" "), at: source.closedAt! }];
    }
    const decision = (await context.load(decisionOf, source.id))!;
    const outcome = source.state === BallotState.ANNULLED ? Outcome.ANNULLED : decision.outcome;
    const counted = wording.result(
      source.mode,
      { outcome, tally: tallyOf(decision), objectionCount: decision.objections },
      source.motionKind && resultOf(source.motionKind, source.mode, outcome),
    );
    const entered = await enteredVotes(context, wording, source);
    const result = [counted, ...entered, ...remarks, ...(await this.intentions(source))].join(" ");
    const [at, mode] = [source.closedAt!, wording.text(`mode.${source.mode}`)];
    const question = textIn(wording.locale, source.question, source.questionTranslations);
    if (source.motionId !== null) {
      const parts = [
        wording.text("record.motion", { symbol: await motionSymbol(context, source), question, mode, result }),
      ];
      if (source.movedById)
        parts.push(wording.text("record.moved", { name: await delegationName(context, wording, source.movedById) }));
      return [{ source: new Motion(source), text: parts.join(" "), at }];
    }
    const meaning = meaningOfYes(source, wording.locale);
    const asked = meaning ? `${wording.text("record.ownQuestion", { question, meaning })} ` : "";
    return [{ source, text: asked + wording.text("record.decision", { symbol, mode, result }), at }];
  }

  /** A chair who undoes an agreement alone gives no reason. */
  private async annulment({ id, state }: Ballot): Promise<string[]> {
    const annulment = state === BallotState.ANNULLED ? await this.context.load(annulmentOf, id) : null;
    if (!annulment || annulment.undoesAgreement) return [];
    return [this.wording.text("record.annulmentReason", { reason: annulment.reason })];
  }

  /** Corrections belong to the sentence of their ballot, so that a late one does not change the numbers that people cite. */
  private async intentions(ballot: Ballot): Promise<string[]> {
    const { context, wording } = this;
    const intentions = maySeeVotes("OBSERVER", ballot) ? await context.load(intentionsOf, ballot.id) : [];
    const parts: string[] = [];
    for (const { delegationId, choice, statement } of intentions) {
      parts.push(
        wording.text(`record.intended.${choice}`, { name: await delegationName(context, wording, delegationId) }),
      );
      if (statement) parts.push(wording.text("record.intentionStatement", { statement }));
    }
    return parts.length > 0 ? [...parts, wording.text("record.resultStands")] : [];
  }

  private async entryByStaff(source: Recommendation): Promise<TimedSentence[]> {
    const { symbol, enteredForId, submittedById, proposedAt, disownedAt } = source;
    if (enteredForId === null) return [];
    const by = (await this.context.load(participationById, submittedById!))!.displayName;
    const values = { symbol, by, name: await delegationName(this.context, this.wording, enteredForId) };
    return [
      { source, at: proposedAt, text: this.wording.text("record.enteredText", values) },
      ...(disownedAt ? [{ source, at: disownedAt, text: this.wording.text("record.disownedText", values) }] : []),
    ];
  }
}
