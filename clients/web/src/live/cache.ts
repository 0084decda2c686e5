import { type Cache, cacheExchange, type Data, type UpdateResolver } from "@urql/exchange-graphcache";
import type { Exchange } from "urql";
import { addComment, applyEvent } from "./apply-event.js";
import { endingDroppedQueries } from "./dropped-queries.js";
import { keepingNewerResults, writeNewerResults } from "./late-responses.js";
import { keepingLayersInOrder } from "./layers.js";
import type { RoundTableEvent } from "./event-subjects.js";
import { KEYLESS, POSSIBLE_TYPES } from "../api/generated/types.js";

/**
 * Creates the cache of the web app. Graphcache stores the objects in an event by itself, and `applyEvent()` does the
 * rest.
 */
export const createCache = (): Exchange =>
  endingDroppedQueries(keepingNewerResults(keepingLayersInOrder(createGraphcache)));

const createGraphcache = (onResponse: (cache: Cache) => void): Exchange =>
  cacheExchange({
    possibleTypes: POSSIBLE_TYPES,
    keys: {
      // The list only prevents warnings during development, so the built app does without it. Jest has no `env`.
      ...Object.fromEntries((import.meta.env?.PROD ? [] : KEYLESS).map((type) => [type, () => null])),
      // The pages load these only together with their parent objects.
      Paragraph: () => null,
      Vote: () => null,
      // With a key, an edge can be added to a page.
      CommentEdge: ({ node }) => (node as { id: string }).id,
    },
    resolvers: {
      Query: {
        roundTable: (_parent, { id }) => ({ __typename: "RoundTable", id }),
        ballot: (_parent, { id }) => ({ __typename: "Ballot", id }),
        recommendation: (_parent, { id }) => ({ __typename: "Recommendation", id }),
        conference: (_parent, { id }) => ({ __typename: "Conference", id }),
      },
      Recommendation: {
        // Events about new texts have only the original title, because nobody has translated it yet.
        title: (_parent, args, cache, { parentKey }) =>
          (cache.resolve(parentKey, "title", args) ?? cache.resolve(parentKey, "title")) as string | undefined,
      },
    },
    updates: {
      Query: forEveryField((result, args, cache, info) => {
        onResponse(cache);
        writeNewerResults(result, args, cache, info);
      }),
      Mutation: forEveryField((result, args, cache, info) => {
        const comment = (result["postComment"] as { comment?: Data & { id: string } } | undefined)?.comment;
        if (comment) addComment(cache, (args["input"] as { recommendationId: string }).recommendationId, comment.id);
        writeNewerResults(result, args, cache, info);
      }),
      Subscription: {
        roundTableEvents: (result, { roundTableId }, cache) => {
          const event = result["roundTableEvents"] as RoundTableEvent | null;
          if (event) applyEvent(cache, event, roundTableId as string);
        },
        conferenceEvents: (result, _arguments, cache) => {
          const event = result["roundTableEvents"] as (RoundTableEvent & { roundTable: { id: string } }) | undefined;
          if (event) applyEvent(cache, event, event.roundTable.id);
        },
      },
    },
  });

const forEveryField = (update: UpdateResolver): Record<string, UpdateResolver> => new Proxy({}, { get: () => update });
