import { reachable } from "../../platform/graphql/node.js";
import { AdministrationService } from "../conference-import/administration.service.js";
import { ConferenceLoader } from "../conference-import/conference-loader.service.js";
import { manages } from "../conference/conference.policy.js";
import type { DomainModule } from "../domain-module.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { StructureService } from "../structure/structure.service.js";
import { AskingService } from "./asking.service.js";
import { JoinAdmission } from "./join-admission.entity.js";
import { JoinRequest } from "./join-request.entity.js";
import { Joining } from "./joining.entity.js";
import * as joiningEvents from "./joining.events.js";
import {
  ConferenceJoiningResolver,
  JoiningInvitationResolver,
  JoinRequestResolver,
  OwnJoinRequestResolver,
  StartedMeetingResolver,
} from "./joining.fields.js";
import type { StartRoundTableInput } from "./joining.inputs.js";
import { joinRequestById } from "./joining.loaders.js";
import { JoiningMutations } from "./joining.mutations.js";
import { StartRoundTableService } from "./start-round-table.service.js";
import { StarterService } from "./starter.service.js";

const DELETE_EXPIRED =
  "DELETE FROM join_request WHERE id IN (SELECT id FROM join_request WHERE expires_at <= now() FOR UPDATE SKIP LOCKED)";

/**
 * The joining code only lets people ask. Only the secretariat admits them, and only it can give a request to an
 * existing person.
 *
 * Everybody in the hall sees the code. If it gave access, or let people pick a name, anybody could vote for a country
 * that is late. Six letters are too few for unlimited guesses, so these are limited for each address. The link adds ten
 * letters and is always looked up, so a guesser cannot keep the hall from scanning.
 *
 * The secret of a request becomes the access code, so whatever ends or lists codes covers it. The device that starts a
 * meeting has a secret too, because behind a proxy every request has the laptop's address. Requests have no events,
 * because anybody could fill the audit trail with them. Somebody with the code can still fill the waiting list until
 * the code is replaced.
 */
export const joiningModule: DomainModule = {
  entities: [Joining, JoinRequest, JoinAdmission],
  events: [joiningEvents],
  nodes: { join_request: reachable(joinRequestById, manages) },
  resultFields: {
    "StartRoundTableSuccess.accessCode": () => null,
    "StartRoundTableSuccess.viewer": (context) => new ViewerObject(viewerOf(context)),
  },
  resultSignIns: {
    async StartRoundTableSuccess(context, input: StartRoundTableInput, ids: { conference: string }) {
      const starting = context.services.get(StartRoundTableService);
      const signedIn = await starting.signInAsChair(viewerOf(context), ids.conference, input, context.clientAddress);
      context.signInAs(signedIn.viewer);
      return signedIn;
    },
  },
  create({ database, transactions, keys, codes, signIns, hooks, publicOrigin, isMeeting, encryption }) {
    const asking = new AskingService(database, keys);
    const loader = new ConferenceLoader(transactions, codes, hooks);
    const administration = new AdministrationService(transactions, keys);
    const starters = new StarterService(database, transactions, keys, isMeeting);
    const starting = new StartRoundTableService(transactions, loader, administration, signIns, starters);
    const deleteExpired = (): Promise<unknown> => database.transaction((tx) => tx.query(DELETE_EXPIRED));
    return {
      resolvers: [
        new JoiningMutations(starting, starters, asking, new StructureService(transactions, codes, hooks)),
        new ConferenceJoiningResolver({ publicOrigin, isMeeting, encryption }),
        new JoinRequestResolver(),
        new JoiningInvitationResolver(asking),
        new OwnJoinRequestResolver(asking),
        new StartedMeetingResolver(starters),
      ],
      services: [starting],
      jobs: [{ name: "deleteJoinRequests", interval: 60_000, run: deleteExpired }],
    };
  },
};
