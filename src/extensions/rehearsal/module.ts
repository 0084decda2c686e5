import type { DomainModule } from "../../domain/domain-module.js";
import type { ExtensionDependencies } from "../extension-dependencies.js";
import { RehearsalResolver } from "./rehearsal.resolver.js";
import { RehearsalService } from "./rehearsal.service.js";

/** A simulated conference runs only on servers with demo data. */
export const rehearsalModule: DomainModule<ExtensionDependencies> = {
  create: ({ database, rehearsals }) => ({
    resolvers: [new RehearsalResolver(new RehearsalService(database, rehearsals))],
  }),
};
