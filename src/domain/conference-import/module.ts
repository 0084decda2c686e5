import { reachable } from "../../platform/graphql/node.js";
import { conferenceById } from "../conference/conference.loaders.js";
import type { DomainModule } from "../domain-module.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { AdministrationResolver } from "./administration.resolver.js";
import { AdministrationService } from "./administration.service.js";
import { ConferenceImportResolver } from "./conference-import.fields.js";
import { ConferenceImportMutations } from "./conference-import.mutations.js";
import { ConferenceImportService } from "./conference-import.service.js";
import { ConferenceLoader } from "./conference-loader.service.js";
import { EditionsResolver } from "./editions/editions.fields.js";
import { HandoverResolver } from "./handover.resolver.js";
import { HandoverService } from "./handover.service.js";
import { jsonSchemaRoute } from "./json-schema.route.js";
import { SetUpFileResolver } from "./writing/set-up-file.fields.js";

/** A file is imported completely or not at all. */
export const conferenceImportModule: DomainModule = {
  // An administrator takes no part in a conference that they have created.
  resultTypes: { Conference: reachable(conferenceById, (context) => Promise.resolve(viewerOf(context).isAdmin)) },
  resultFields: { "ImportConferenceSuccess.access": () => [], "ImportConferenceSuccess.preview": () => null },
  create: ({ transactions, codes, keys, hooks }) => ({
    resolvers: [
      new AdministrationResolver(new AdministrationService(transactions, keys)),
      new HandoverResolver(new HandoverService(transactions, codes)),
      new ConferenceImportResolver(),
      new EditionsResolver(transactions),
      new SetUpFileResolver(transactions),
      new ConferenceImportMutations(
        new ConferenceImportService(transactions, new ConferenceLoader(transactions, codes, hooks)),
      ),
    ],
    routes: () => [jsonSchemaRoute()],
  }),
};
