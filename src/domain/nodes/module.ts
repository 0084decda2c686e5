import type { DomainModule } from "../domain-module.js";
import { DomainErrorResolver, NodeResolver } from "./node.fields.js";

export const nodesModule: DomainModule = {
  create: () => ({ resolvers: [new NodeResolver(), new DomainErrorResolver()] }),
};
