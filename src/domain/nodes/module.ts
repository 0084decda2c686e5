import type { DomainModule } from "../domain-module.js";
import { DomainErrorResolver, NodeResolver } from "./node.fields.js";

/** An object is shown only to people who can reach it through another query. */
export const nodesModule: DomainModule = {
  create: () => ({ resolvers: [new NodeResolver(), new DomainErrorResolver()] }),
};
