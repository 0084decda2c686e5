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

/** Answers are public in the round table and decide nothing. */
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
