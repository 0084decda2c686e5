import type { DomainModule } from "../domain-module.js";
import { StrawPoll, StrawPollAnswer } from "./straw-poll.entity.js";
import * as strawPollEvents from "./straw-poll.events.js";
import {
  AgendaItemStrawPollsResolver,
  RoundTableStrawPollResolver,
  StrawPollChoiceResolver,
  StrawPollResolver,
} from "./straw-poll.fields.js";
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
