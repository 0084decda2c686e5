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
 *
 * A notice about a bilateral request must leave no trace when the request is gone, and events would leave one. So a
 * notice holds only ids, a read mark has no time, and each node polls for its subscribers. Notices therefore have no
 * cursor, and arrive up to a second late. Backups keep deleted ones.
 *
 * Nothing locks a person: writers only insert, and skip locked rows when they delete. Those that replace the notices of
 * many people hold the lock of the conference. A person keeps the last 50 of each kind, so mentions cannot displace an
 * announcement.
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
