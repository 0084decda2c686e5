import type { Client } from "./client.js";
import { eventually } from "./eventually.js";
import type { TestServer } from "./server.js";

const STATE = `query ($id: ID!) {
  roundTable(id: $id) {
    state liveCursor splitItem { id }
    agendaItems {
      id state priorityTable { rows { title(locale: EN) isArranged cells { id } } }
      regionalItems { roundTable { appointments { role } } breakout { id plan { ideaMinutes } ideas { nodes { id } } } }
      breakout { id isOpen ranking { id isOpen answerCount } ideas(first: 100) { nodes {
        id body locale delegation { country { code } } translations { locale text } supportCount
      } } }
      recommendations {
        id state title(locale: EN) currentVersion { number originalLocale text(locale: FR) paragraphs { paragraphId } }
        originRegions { code }
        comments(first: 100) { nodes { id body locale translations { locale } parentId } }
        amendments { id state supporterIds }
        ballots { id state mode openedAt declaredAt amendment { id } turnout { voted } decision { outcome } }
      }
    }
  }
}`;

/** Somebody who has entered the demo's live meeting as the start page does. */
export class Visitor {
  private constructor(
    readonly client: Client,
    readonly conferenceId: string,
    readonly roundTableId: string,
    readonly plenaryId: string,
  ) {}

  static async enter(server: TestServer, role: string, language = "en"): Promise<Visitor> {
    const response = await fetch(new URL(`/demo/${role}/${language}`, server.url), { method: "POST" });
    const { accessCode, conferenceId, roundTableId, plenaryId } = (await response.json()) as Record<string, string>;
    return new Visitor(await server.signIn(accessCode!), conferenceId!, roundTableId!, plenaryId!);
  }

  /** The same person with the plenary in the place of the African round table. */
  get inPlenary(): Visitor {
    return new Visitor(this.client, this.conferenceId, this.plenaryId, this.plenaryId);
  }

  /** Subscribes to the round table, as every page does. */
  follow() {
    const query = "subscription ($id: ID!) { roundTableEvents(roundTableId: $id) { __typename } }";
    return this.client.subscribe(query, { id: this.roundTableId });
  }

  async read(): Promise<any> {
    const { data, errors } = await this.client.send(STATE, { id: this.roundTableId });
    if (errors) throw new Error(JSON.stringify(errors));
    const { roundTable } = data;
    return { ...roundTable, item: roundTable.agendaItems.find((item: any) => item.state === "UNDER_DISCUSSION") };
  }

  /** Lets the plan's clock run out in all regions, once each has its five ideas. For the secretariat in the plenary. */
  async endTimeForIdeas(): Promise<void> {
    const hasIdeas = ({ breakout }: any): boolean => breakout.ideas.nodes.length >= 5;
    const regions = await this.until("ideas", ({ item }) => item.regionalItems.every(hasIdeas) && item.regionalItems);
    for (const { breakout } of regions)
      await this.client.mutate("setBreakoutTimer", { breakoutId: breakout.id, seconds: 1 });
  }

  /** Waits until `find` finds something in the state of the round table, and returns it. */
  async until(what: string, find: (roundTable: any) => any, milliseconds = 180_000): Promise<any> {
    let found: unknown;
    const isFound = async (): Promise<boolean> => {
      found = find(await this.read());
      if (!found) await new Promise((resolve) => setTimeout(resolve, 100));
      return Boolean(found);
    };
    await eventually(isFound, milliseconds, what);
    return found;
  }
}
