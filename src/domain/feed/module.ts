import type { DomainModule } from "../domain-module.js";
import { FeedResolver } from "./feed.resolver.js";
import { FeedService } from "./feed.service.js";

export const feedModule: DomainModule = {
  create: ({ database, events }) => ({ resolvers: [new FeedResolver(events)], services: [new FeedService(database)] }),
};
