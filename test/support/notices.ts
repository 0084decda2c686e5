import { expect } from "@jest/globals";
import type { Client, Watch } from "./client.js";
import type { TestConference } from "./conference.js";
import { eventually } from "./eventually.js";
import { expectSuccess } from "./presentation.js";

const NOTICE = `id kind isRead comment { id body } amendment { id } requester { country { code } } sittingCount sittings { room isCancelled }
  announcement { id text(locale: FR) textLocale(locale: FR) } roundTable { id }`;

export const MY_NOTICES = `subscription { myNotices { isFirst unreadCount readIds removedIds notices { ${NOTICE} } } }`;

/** Returns the notices of a person, and checks that both counts agree with them. */
export async function noticesOf(client: Client): Promise<any[]> {
  const query = `{ viewer { unreadNoticeCount notices(first: 100) { totalCount nodes { ${NOTICE} } } } }`;
  const { data, errors } = await client.send(query);
  expect(errors).toBeUndefined();
  const { nodes, totalCount } = data.viewer.notices;
  expect(totalCount).toBe(nodes.length);
  expect(data.viewer.unreadNoticeCount).toBe(nodes.filter(({ isRead }: any) => !isRead).length);
  return nodes;
}

/** Returns the kinds of the notices of several people, by ref. */
export async function kindsOf(conference: TestConference, refs: readonly string[]): Promise<Record<string, string[]>> {
  const kinds = async (ref: string) => (await noticesOf(await conference.as(ref))).map(({ kind }) => kind);
  return Object.fromEntries(await Promise.all(refs.map(async (ref) => [ref, await kinds(ref)])));
}

/** Subscribes and waits for the first message. */
export async function followNotices(client: Client, transport: "subscribe" | "stream" = "subscribe"): Promise<Watch> {
  const watch = client[transport](MY_NOTICES);
  await watch.until(1, 40_000);
  return watch;
}

/** Waits until the newest message has this number of unread notices, and returns it. */
export async function untilUnread(watch: Watch, count: number): Promise<any> {
  const newest = () => watch.messages.at(-1).data.myNotices;
  await eventually(() => newest().unreadCount === count, 40_000, `${count} unread notices`);
  return newest();
}

/** Returns the id of the announcement. */
export async function announce(secretariat: Client, conferenceId: string, text: string, more = {}): Promise<string> {
  const input = { conferenceId, texts: [{ locale: "EN", text }], ...more };
  return (await expectSuccess(secretariat.mutate("makeAnnouncement", input, "announcement { id }"))).announcement.id;
}
