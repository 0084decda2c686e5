import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";

// These events are published in the topic of the conference. No client receives them.

type Text = string | null;

@eventKind("ANNOUNCEMENT_MADE", { freeText: ["ar", "en", "fr", "es"] })
export class AnnouncementMadeEvent extends DeclaredEvent<{
  announcementId: string;
  roundTableId: string | null;
  ar: Text;
  en: Text;
  fr: Text;
  es: Text;
}> {}

@eventKind("ANNOUNCEMENT_WITHDRAWN")
export class AnnouncementWithdrawnEvent extends DeclaredEvent<{ announcementId: string }> {}
