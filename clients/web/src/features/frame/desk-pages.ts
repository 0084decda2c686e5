import type { Key } from "../../messages/messages.js";

/** What decides which pages of the secretariat somebody has. Credentials officers and administrators have some of them. */
export interface DeskAccess {
  readonly isSecretariat: boolean;
  readonly hasSeveralRoundTables: boolean;
  readonly isDemo: boolean;
  readonly allowsWebhooks: boolean;
}

export interface DeskPage {
  /** The address after `/conference/ID/`. */
  readonly path: string;
  readonly label: Key;
  /** The addresses of other pages that count as this one. */
  readonly aliases?: readonly string[];
  readonly needs?: readonly (keyof DeskAccess)[];
}

export interface DeskGroup {
  readonly label: Key;
  readonly pages: readonly DeskPage[];
}

/** Returns the pages that the user may open, in their groups. The link to a group opens its first page. */
export function deskGroups(access: DeskAccess): DeskGroup[] {
  return GROUPS.map(({ label, pages }) => ({
    label,
    pages: pages.filter(({ needs = [] }) => needs.every((need) => access[need])),
  }));
}

/** Returns the page to which an address after `/conference/ID/` belongs: the one that shares the longest start with it. */
export function findDeskPage(address: string): DeskPage {
  const starts = GROUPS.flatMap(({ pages }) => pages)
    .flatMap((page) => [page.path, ...(page.aliases ?? [])].map((start) => ({ page, start })))
    .filter(({ start }) => `${address}/`.startsWith(`${start}/`));
  return starts.toSorted((a, b) => b.start.length - a.start.length)[0]?.page ?? OVERVIEW;
}

const OVERVIEW: DeskPage = { path: "overview", label: "desk.overview" };

/** Each group has a page without `needs`, so that none is ever empty. */
const GROUPS: readonly DeskGroup[] = [
  {
    label: "desk.overview",
    pages: [OVERVIEW, { path: "announcements", label: "desk.announcements", needs: ["isSecretariat"] }],
  },
  {
    label: "lobby.programme",
    pages: [
      { path: "programme", label: "desk.sittings" },
      { path: "consultation", label: "desk.consultation", needs: ["isSecretariat"] },
    ],
  },
  {
    label: "desk.documents",
    pages: [
      { path: "texts", label: "desk.texts", needs: ["isSecretariat"] },
      { path: "translation", label: "desk.translation", needs: ["isSecretariat"] },
      { path: "priorities", label: "desk.priorities", needs: ["isSecretariat", "hasSeveralRoundTables"] },
      { path: "texts/conclusions", label: "lobby.conclusions", aliases: ["conclusions"], needs: ["isSecretariat"] },
      { path: "follow-up", label: "desk.followUp", needs: ["isSecretariat"] },
      { path: "files", label: "desk.files", aliases: ["record"] },
    ],
  },
  {
    label: "desk.people",
    pages: [
      { path: "delegations", label: "desk.delegations" },
      { path: "list", label: "desk.list" },
      { path: "mail", label: "desk.mail", needs: ["isSecretariat"] },
      { path: "badges", label: "desk.badges" },
      { path: "joining", label: "desk.joining", needs: ["isSecretariat"] },
      { path: "personal-data", label: "desk.personalData", needs: ["isSecretariat"] },
    ],
  },
  {
    label: "desk.setUp",
    pages: [
      { path: "set-up", label: "desk.conference" },
      { path: "api-tokens", label: "desk.apiTokens", needs: ["isSecretariat"] },
      { path: "webhooks", label: "desk.webhooks", needs: ["isSecretariat", "allowsWebhooks"] },
      { path: "rehearsal", label: "desk.rehearsal", needs: ["isDemo"] },
    ],
  },
];
