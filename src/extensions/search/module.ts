import type { DomainModule } from "../../domain/domain-module.js";
import { ErasableTextsResolver } from "./erasable-texts.fields.js";
import { SearchHitResolver, SearchResolver } from "./search.fields.js";

/** Results and counts contain only what the viewer may read. */
export const searchModule: DomainModule = {
  create: () => ({ resolvers: [new SearchResolver(), new SearchHitResolver(), new ErasableTextsResolver()] }),
};
