import { reachable } from "../../platform/graphql/node.js";
import { takesPart } from "../conference/conference.policy.js";
import type { DomainModule } from "../domain-module.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { RoundTableState } from "../round-table/round-table.entity.js";
import { AgendaChangeService } from "./agenda-change.service.js";
import { CalendarFeed } from "./calendar-feed.entity.js";
import { CalendarResolver } from "./calendar.resolver.js";
import { calendarRoute } from "./calendar.route.js";
import { CalendarService } from "./calendar.service.js";
import {
  AgendaItemSittingResolver,
  ConferenceProgrammeResolver,
  RoundTableProgrammeResolver,
  SittingResolver,
} from "./programme.fields.js";
import { sittingById } from "./programme.loaders.js";
import { ProgrammeMutations } from "./programme.mutations.js";
import { cancelSittingsOf, ProgrammeService } from "./programme.service.js";
import * as programmeEvents from "./programme.events.js";
import { Sitting } from "./sitting.entity.js";

/**
 * People learn nothing about the sittings of round tables that do not admit them.
 *
 * A change therefore publishes one event without values at each round table concerned, and none for the conference.
 * Only the secretariat sees the programme's version.
 *
 * Clashes are checked under the lock of the conference. An exclusion constraint would need `btree_gist`, which not
 * every operator may install, and would name only one clash. A program that writes to `sitting` can therefore create
 * clashes; a dry run finds them.
 */
export const programmeModule: DomainModule = {
  entities: [Sitting, CalendarFeed],
  events: [programmeEvents],
  hooks: {
    onSittingEnd: async (tx, roundTableId, state) => {
      if (state === RoundTableState.CANCELLED) await cancelSittingsOf(tx, roundTableId);
    },
  },
  nodes: {
    sitting: reachable(sittingById, (context, { conferenceId, roundTableId }) =>
      roundTableId === null ? takesPart(context, { conferenceId }) : isAdmitted(context, { roundTableId }),
    ),
  },
  resultFields: {
    "ChangeProgrammeSuccess.clashes": () => [],
    "DeleteCalendarSuccess.viewer": (context) => new ViewerObject(viewerOf(context)),
  },
  create({ transactions, keys, codes, hooks }) {
    const calendars = new CalendarService(transactions, keys);
    return {
      resolvers: [
        new ProgrammeMutations(
          new ProgrammeService(transactions, hooks.onProgrammeChange),
          new AgendaChangeService(transactions, (tx, viewer, id) => hooks.onNewItem({ tx, viewer, codes, hooks }, id)),
        ),
        new ConferenceProgrammeResolver(),
        new RoundTableProgrammeResolver(),
        new SittingResolver(),
        new AgendaItemSittingResolver(),
        new CalendarResolver(calendars),
      ],
      routes: () => [calendarRoute(calendars)],
    };
  },
};
