import { useRoute } from "wouter";
import { FrameConferenceDocument, FrameViewerDocument } from "../../api/generated/frame.js";
import type { FrameConferenceQuery } from "../../api/generated/types.js";
import { locale } from "../../messages/messages.js";
import { TimesProvider } from "../../parts/app-context.js";
import { type DeskNavigationProps, GroupLinks, PageLinks } from "./desk-navigation.js";
import { deskGroups, findDeskPage } from "./desk-pages.js";
import type { Guide } from "../../parts/guides.js";
import { Icon } from "../../parts/icon.js";
import { AccountMenu } from "../../parts/frame/status-strip.js";
import { Strip } from "../../parts/frame/strip.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { CallsElsewhere } from "../moving/calls-elsewhere.js";
import { Bell } from "../notices/bell.js";

interface PageStripProps {
  /** Without it, the strip shows the conference that is in the address. */
  readonly title?: string;
}

/**
 * The header of the pages that do not follow a round table. On the pages of a conference, the secretariat also has its
 * navigation here.
 */
export function PageStrip({ title }: PageStripProps) {
  const [, route] = useRoute("/conference/:id/*?");
  const id = route?.id ?? "new";
  const [{ data: person }] = useQuery({ query: FrameViewerDocument });
  const [{ data }] = useQuery({
    query: FrameConferenceDocument,
    variables: { id, locale: locale() },
    pause: id === "new",
  });
  const { conference: ownConference, delegation } = person?.viewer.participations[0] ?? {};
  const navigation = data && navigationIn(data, route?.["*"] ?? "");
  return (
    <>
      <Strip title={title ?? data?.conference?.title} hasGroups={Boolean(navigation)}>
        {navigation && <GroupLinks {...navigation} />}
        {ownConference && (
          <TimesProvider conference={ownConference}>
            <Bell conferenceId={ownConference.id} />
          </TimesProvider>
        )}
        <PersonMenu name={person?.viewer.displayName ?? "…"} guide={navigation ? "secretariat" : "manual"} />
      </Strip>
      {navigation && <PageLinks {...navigation} />}
      {ownConference && delegation && <CallsElsewhere conferenceId={ownConference.id} />}
    </>
  );
}

/** A phone has no room for a name beside the title, so it shows a symbol there, and the name in the open menu. */
function PersonMenu({ name, guide }: { readonly name: string; readonly guide: Guide }) {
  const label = (
    <span className="menu-person">
      <Icon name="person" />
      <span>{name}</span>
    </span>
  );
  return (
    <AccountMenu who={label} guide={guide}>
      <strong className="menu-name" dir="auto">
        {name}
      </strong>
    </AccountMenu>
  );
}

/** Returns null for people who have none of the secretariat's pages. */
function navigationIn({ viewer, conference }: FrameConferenceQuery, address: string): DeskNavigationProps | null {
  const { isSecretariat = false, isCredentialsOfficer } = conference?.myParticipation ?? {};
  if (!conference || !(isSecretariat || isCredentialsOfficer || viewer.isAdmin)) return null;
  const { id, isDemo, allowsWebhooks, roundTables } = conference;
  return {
    conferenceId: id,
    groups: deskGroups({ isSecretariat, isDemo, allowsWebhooks, hasSeveralRoundTables: roundTables.length > 1 }),
    current: findDeskPage(address),
  };
}
