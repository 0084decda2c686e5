import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { Announcement } from "./announcement.entity.js";
import * as announcementEvents from "./announcement.events.js";
import { AnnouncementResolver, ConferenceAnnouncementsResolver } from "./announcement.fields.js";
import { AnnouncementMutations } from "./announcement.mutations.js";
import { AnnouncementService } from "./announcement.service.js";
import { NoticeFeed } from "./notice-feed.service.js";
import { Notice } from "./notice.entity.js";
import { NoticeResolver, ViewerNoticesResolver } from "./notice.fields.js";
import { announcementById, mayReadAnnouncement, mayReadNotice, noticeById } from "./notice.loaders.js";
import { MyNoticesResolver } from "./notice.resolver.js";
import { NoticeService } from "./notice.service.js";

/**
 * A notice is a row and nothing else: no event, and no entry in the audit trail. Each read checks what its reader may
 * see now.
 */
export const noticesModule: DomainModule = {
  entities: [Notice, Announcement],
  events: [announcementEvents],
  nodes: {
    announcement: reachable(announcementById, mayReadAnnouncement),
    notice: reachable(noticeById, mayReadNotice),
  },
  create({ database, transactions, intervals }) {
    const feed = new NoticeFeed(database, intervals["noticeRefresh"]);
    return {
      resolvers: [
        new MyNoticesResolver(new NoticeService(database)),
        new ViewerNoticesResolver(),
        new NoticeResolver(),
        new AnnouncementMutations(new AnnouncementService(transactions)),
        new AnnouncementResolver(),
        new ConferenceAnnouncementsResolver(),
      ],
      services: [feed],
      jobs: [{ name: "sendNotices", interval: 200, run: () => feed.check() }],
    };
  },
};
