import type { DomainModule } from "../domain-module.js";
import { SearchHitResolver, SearchResolver } from "./search.fields.js";

export const searchModule: DomainModule = {
  create: () => ({ resolvers: [new SearchResolver(), new SearchHitResolver()] }),
};
