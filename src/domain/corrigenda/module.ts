import type { DomainModule } from "../domain-module.js";
import { CorrectedLanguageResolver } from "./corrected-language.fields.js";
import { CorrectedVersionResolver, RecommendationCorrigendaResolver } from "./corrected-text.fields.js";
import { CorrigendumOutcome, CorrigendumProposal } from "./corrigendum.entity.js";
import * as corrigendumEvents from "./corrigendum.events.js";
import { CorrigendumChangeResolver, CorrigendumResolver } from "./corrigendum.fields.js";
import { CorrigendumMutations } from "./corrigendum.mutations.js";
import { CorrigendumService } from "./corrigendum.service.js";
import { LateTranslation } from "./late-translation.entity.js";

/**
 * A corrigendum stands beside the adopted version and never changes it, because ballots, the conclusions and people who took a hash
 * home rest on those words. So a version and the published document show it only in fields that begin with `corrected`. A proposal and its outcome are two rows that
 * never change, which the audit trail proves like any others.
 *
 * A translation that is filed after the adoption stands beside the version in the same way. `ShownText` puts all of it together.
 *
 * Both exist only beside an adopted text, because a ballot must be on the words that are shown. Where the words reach an undecided
 * text, by forwarding or by an annulment, they become part of a version. Outdated translations stay behind.
 *
 * A corrigendum follows its text into the plenary without the plenary's chair, because the secretariat is always one of the two people,
 * and only where the plenary has left the words alone. Otherwise people must judge. Its staff are told in both cases. A corrigendum never
 * goes back to a region.
 *
 * No erasure reaches a corrigendum, because an adopted text stays in the record.
 *
 * A checked language that a corrigendum outdates stays in print, with a warning: it may have been voted on, and the
 * correction may concern only a spelling.
 */
export const corrigendaModule: DomainModule = {
  entities: [CorrigendumProposal, CorrigendumOutcome, LateTranslation],
  events: [corrigendumEvents],
  create: ({ transactions }) => ({
    resolvers: [
      new CorrigendumMutations(new CorrigendumService(transactions)),
      new CorrigendumResolver(),
      new CorrigendumChangeResolver(),
      new RecommendationCorrigendaResolver(),
      new CorrectedVersionResolver(),
      new CorrectedLanguageResolver(),
    ],
  }),
};
