import { reachable } from "../../platform/graphql/node.js";
import { manages } from "../conference/conference.policy.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { Breakout } from "./breakout.entity.js";
import * as breakoutEvents from "./breakout.events.js";
import {
  AgendaItemBreakoutResolver,
  BreakoutResolver,
  IdeaTopicResolver,
  RecommendationTopicResolver,
} from "./breakout.fields.js";
import {
  breakoutById,
  rankingById,
  reportById,
  reportedTopicById,
  shownIdeaById,
  topicById,
} from "./breakout.loaders.js";
import { BreakoutMutations } from "./breakout.mutations.js";
import { mayReadReport } from "./breakout.policy.js";
import { BreakoutService, closeBreakoutsOf, pauseBreakoutOf, resumeBreakoutOf } from "./breakout.service.js";
import { DiscussionMutations } from "./discussion.mutations.js";
import { DiscussionService } from "./discussion.service.js";
import { IdeaReadingMutations } from "./ideas/idea-reading.mutations.js";
import { IdeaReadingService } from "./ideas/idea-reading.service.js";
import { IdeaSupportService } from "./ideas/idea-support.service.js";
import { IdeaTopic } from "./topics/idea-topic.entity.js";
import { IdeaTopicMutations } from "./topics/idea-topic.mutations.js";
import { IdeaTopicService } from "./topics/idea-topic.service.js";
import { Idea, IdeaSupport, IdeaWording } from "./ideas/idea.entity.js";
import { IdeaResolver } from "./ideas/idea.fields.js";
import { IdeaMutations } from "./ideas/idea.mutations.js";
import { IdeaService } from "./ideas/idea.service.js";
import { OwnIdeasResolver } from "./ideas/own-ideas.fields.js";
import { PlanClockService } from "./plan-clock.service.js";
import { ArrangedRow, PriorityReport, ReportedTopic } from "./reports/priority-report.entity.js";
import { PriorityReportService } from "./reports/priority-report.service.js";
import * as tableEvents from "./priority-table/priority-table.events.js";
import {
  AgendaItemPrioritiesResolver,
  PriorityReportResolver,
  PriorityRowResolver,
  PriorityTableResolver,
  ReportedTopicResolver,
  RoundTablePrioritiesResolver,
} from "./priority-table/priority-table.fields.js";
import { loadTableWith } from "./priority-table/priority-table.loaders.js";
import { PriorityTableMutations } from "./priority-table/priority-table.mutations.js";
import { PriorityTableService } from "./priority-table/priority-table.service.js";
import { Ranking, RankingAnswer } from "./rankings/ranking.entity.js";
import { RankedTopicResolver, RankingResolver } from "./rankings/ranking.fields.js";
import { RankingMutations } from "./rankings/ranking.mutations.js";
import { RankingService } from "./rankings/ranking.service.js";
import { ReportableRankingResolver } from "./reports/reportable.fields.js";
import { AgendaItemUnreadResolver, UnreadIdeasResolver } from "./ideas/unread-ideas.fields.js";

/**
 * With hidden names, only staff without a seat learn who posted an idea. Other regions learn only the report. No event
 * has the words of an idea.
 *
 * All changes of one breakout lock its row. People group the ideas, because similar words find few paraphrases and none
 * across languages. The plenary reads copies that have no field back to the breakout, so no policy has to hide the
 * ideas.
 *
 * A closed ranking is never reopened, because the difference between two results would show a late answer. The audit
 * trail proves the delegation of an idea and the titles of a report, so both are corrected with new rows.
 */
export const breakoutModule: DomainModule = {
  entities: [
    Breakout,
    IdeaTopic,
    Idea,
    IdeaWording,
    IdeaSupport,
    Ranking,
    RankingAnswer,
    PriorityReport,
    ArrangedRow,
    ReportedTopic,
  ],
  events: [breakoutEvents, tableEvents],
  hooks: {
    onItemEnd: pauseBreakoutOf,
    onItemReopen: resumeBreakoutOf,
    onSittingEnd: async (tx, roundTableId, state) => {
      if (state !== RoundTableState.SUSPENDED) await closeBreakoutsOf(tx, roundTableId);
    },
  },
  nodes: {
    breakout: reachable(breakoutById, isAdmitted),
    idea: reachable(shownIdeaById, isAdmitted),
    idea_topic: reachable(topicById, isAdmitted),
    priority_report: reachable(reportById, mayReadReport),
    ranking: reachable(rankingById, isAdmitted),
    reported_topic: reachable(reportedTopicById, async (context, { reportId }) =>
      mayReadReport(context, (await context.load(reportById, reportId))!),
    ),
  },
  resultTypes: {
    async PriorityTable(context, id) {
      const report = await context.load(reportById, id);
      const plenary = await context.load(roundTableById, report?.plenaryId ?? id);
      return (await manages(context, plenary)) ? loadTableWith(context, id) : null;
    },
  },
  create: ({ transactions }) => ({
    resolvers: [
      new BreakoutMutations(new BreakoutService(transactions)),
      new DiscussionMutations(new DiscussionService(transactions)),
      new IdeaMutations(new IdeaService(transactions), new IdeaSupportService(transactions)),
      new IdeaTopicMutations(new IdeaTopicService(transactions)),
      new RankingMutations(new RankingService(transactions), new PriorityReportService(transactions)),
      new PriorityTableMutations(new PriorityTableService(transactions)),
      new IdeaReadingMutations(new IdeaReadingService(transactions)),
      new OwnIdeasResolver(),
      new UnreadIdeasResolver(),
      new AgendaItemUnreadResolver(),
      new AgendaItemBreakoutResolver(),
      new BreakoutResolver(),
      new IdeaResolver(),
      new IdeaTopicResolver(),
      new RecommendationTopicResolver(),
      new RankingResolver(),
      new ReportableRankingResolver(),
      new RankedTopicResolver(),
      new RoundTablePrioritiesResolver(),
      new AgendaItemPrioritiesResolver(),
      new PriorityTableResolver(),
      new PriorityReportResolver(),
      new ReportedTopicResolver(),
      new PriorityRowResolver(),
    ],
    jobs: [{ name: "advancePlans", interval: 1_000, run: () => new PlanClockService(transactions).advanceDue() }],
  }),
};
