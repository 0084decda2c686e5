import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { StrawPoll, StrawPollAnswer } from "./straw-poll.entity.js";
import * as strawPollEvents from "./straw-poll.events.js";
import {
  AgendaItemStrawPollsResolver,
  RoundTableStrawPollResolver,
  StrawPollChoiceResolver,
  StrawPollResolver,
} from "./straw-poll.fields.js";
import { strawPollById } from "./straw-poll.loaders.js";
import { StrawPollMutations } from "./straw-poll.mutations.js";
import { closeStrawPollOf, StrawPollService } from "./straw-poll.service.js";

/**
 * Answers are public in the round table and decide nothing.
 *
 * Nobody is counted for words that they did not see. So a corrected open poll gets a new id, and answers that are on
 * their way are refused. A closed one takes only another spelling, and keeps the words that the room saw.
 */
export const strawPollsModule: DomainModule = {
  entities: [StrawPoll, StrawPollAnswer],
  events: [strawPollEvents],
  hooks: {
    onItemEnd: (tx, agendaItemId) => closeStrawPollOf(tx, { agendaItemId }),
    onSittingEnd: (tx, roundTableId) => closeStrawPollOf(tx, { roundTableId }),
  },
  nodes: { straw_poll: reachable(strawPollById, isAdmitted) },
  resultFields: { "CorrectStrawPollSuccess.warnings": () => [] },
  create: ({ transactions }) => ({
    resolvers: [
      new StrawPollMutations(new StrawPollService(transactions)),
      new RoundTableStrawPollResolver(),
      new AgendaItemStrawPollsResolver(),
      new StrawPollResolver(),
      new StrawPollChoiceResolver(),
    ],
  }),
};
