import type { DomainModule } from "../../domain/domain-module.js";
import { ErasableTextsResolver } from "./erasable-texts.fields.js";
import { SearchHitResolver, SearchResolver } from "./search.fields.js";

/**
 * Results and counts contain only what the viewer may read.
 *
 * GIN indexes cover the SQL function `search_vector`, so no table has to be kept current. It gives the words without
 * accents beside their stems: a restricted role cannot install `unaccent`, and folding first would spoil the stems. It
 * keeps stop words, such as "EU" and "Estado". Only a dictionary knows whether the first letter of an Arabic word is a
 * particle, so it keeps each reading. In the UN General Assembly's resolutions of its 79th session, the 500 most
 * frequent words with «وال» then all find their forms without «و»; with PostgreSQL's stemmer alone, none does.
 *
 * Other spellings are added to the words of a search, so their lists can grow without a migration. A change of the
 * function, or a PostgreSQL with other stemmers, needs new indexes; until then, some words are found only in their
 * exact form. `ts_headline` does not know the folded words, so the same function says which words match.
 */
export const searchModule: DomainModule = {
  create: () => ({ resolvers: [new SearchResolver(), new SearchHitResolver(), new ErasableTextsResolver()] }),
};
