import type { DomainModule } from "../../domain/domain-module.js";
import type { ExtensionDependencies } from "../extension-dependencies.js";
import { RehearsalResolver } from "./rehearsal.resolver.js";
import { RehearsalService } from "./rehearsal.service.js";

/**
 * A simulated conference runs only on servers with demo data.
 *
 * The simulated people of the live demo follow no script: in each turn they read their round table and do what is due.
 * So they answer whatever a visitor has done, and their process can end when nobody watches. They poll, because their
 * own subscription would count as an audience. Each meeting is a new conference, so nothing has to be reset. The
 * entrance is a route that exists only with demo data, so the schema offers no way to sign in without a code.
 */
export const rehearsalModule: DomainModule<ExtensionDependencies> = {
  create: ({ database, rehearsals }) => ({
    resolvers: [new RehearsalResolver(new RehearsalService(database, rehearsals))],
  }),
};
