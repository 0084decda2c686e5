import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { NotPresent } from "../../round-table/round-table.errors.js";
import { PriorityReport } from "../reports/priority-report.entity.js";
import type { PriorityReportService } from "../reports/priority-report.service.js";
import { Ranking } from "./ranking.entity.js";
import { CloseRankingInput, NamePrioritiesInput, OpenRankingInput, ReportPrioritiesInput } from "./ranking.inputs.js";
import type { RankingService } from "./ranking.service.js";

const OpenRanking = mutationResult(
  "openRanking",
  "Delegations can name their priorities.",
  { ranking: [Ranking, "The ranking."] },
  [InvalidInput, InvalidState],
);

const NamePriorities = mutationResult(
  "namePriorities",
  "The priorities were recorded.",
  { ranking: [Ranking, "The ranking."] },
  [InvalidInput, InvalidState, NotPresent],
);

const CloseRanking = mutationResult(
  "closeRanking",
  "The ranking has its result.",
  { ranking: [Ranking, "The ranking."] },
  [],
);

const ReportPriorities = mutationResult(
  "reportPriorities",
  "The plenary has the report.",
  { report: [PriorityReport, "The report."] },
  [InvalidState],
);

/** From the question for priorities to the report. */
@Resolver()
export class RankingMutations {
  constructor(
    private readonly rankings: RankingService,
    private readonly reports: PriorityReportService,
  ) {}

  @mutation(
    OpenRanking,
    "Asks the delegations which topics matter most. After the close, the chair can ask again. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openRanking(@input(OpenRankingInput) input: OpenRankingInput, @currentViewer viewer: Viewer) {
    return OpenRanking.success({ ranking: await this.rankings.open(viewer, input) });
  }

  @mutation(
    NamePriorities,
    "Names the priorities of the viewer's delegation, and replaces its earlier ones. Only the head or an alternate of a member delegation with a seat may do this, and staff for one that has not answered itself.",
  )
  async namePriorities(
    @input(NamePrioritiesInput) input: NamePrioritiesInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const ranking = await this.rankings.answer(viewer, input);
    await context.shareLoaders(ranking);
    return NamePriorities.success({ ranking });
  }

  @mutation(
    CloseRanking,
    "Closes a ranking and shows its result. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeRanking(@input(CloseRankingInput) input: CloseRankingInput, @currentViewer viewer: Viewer) {
    return CloseRanking.success({ ranking: await this.rankings.close(viewer, input.rankingId) });
  }

  @mutation(
    ReportPriorities,
    "Gives the plenary a copy of the question and of the ranked topics with their counts, without ideas or names. It replaces an earlier report of the breakout. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async reportPriorities(@input(ReportPrioritiesInput) input: ReportPrioritiesInput, @currentViewer viewer: Viewer) {
    return ReportPriorities.success({ report: await this.reports.report(viewer, input) });
  }
}
