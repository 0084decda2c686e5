import { AdministrationService } from "../conference-import/administration.service.js";
import { ConferenceLoader } from "../conference-import/conference-loader.service.js";
import type { DomainModule } from "../domain-module.js";
import { StructureService } from "../structure/structure.service.js";
import { AskingService } from "./asking.service.js";
import { JoinRequest } from "./join-request.entity.js";
import { Joining } from "./joining.entity.js";
import * as joiningEvents from "./joining.events.js";
import {
  ConferenceJoiningResolver,
  JoiningInvitationResolver,
  JoinRequestResolver,
  OwnJoinRequestResolver,
} from "./joining.fields.js";
import { JoiningMutations } from "./joining.mutations.js";
import { StartRoundTableService } from "./start-round-table.service.js";

const DELETE_EXPIRED =
  "DELETE FROM join_request WHERE id IN (SELECT id FROM join_request WHERE expires_at <= now() FOR UPDATE SKIP LOCKED)";

/** The joining code only lets people ask. Only the secretariat admits them, and always as new people. */
export const joiningModule: DomainModule = {
  entities: [Joining, JoinRequest],
  events: [joiningEvents],
  create({ database, transactions, keys, codes, signIns, hooks, publicOrigin }) {
    const asking = new AskingService(database, keys);
    const loader = new ConferenceLoader(transactions, codes);
    const administration = new AdministrationService(transactions, keys);
    const starting = new StartRoundTableService(transactions, loader, administration, signIns);
    const deleteExpired = (): Promise<unknown> => database.transaction((tx) => tx.query(DELETE_EXPIRED));
    return {
      resolvers: [
        new JoiningMutations(starting, asking, new StructureService(transactions, codes, hooks.onProgrammeChange)),
        new ConferenceJoiningResolver(publicOrigin),
        new JoinRequestResolver(),
        new JoiningInvitationResolver(asking),
        new OwnJoinRequestResolver(asking),
      ],
      jobs: [{ name: "deleteJoinRequests", interval: 60_000, run: deleteExpired }],
    };
  },
};
