import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import type { DataRow, Document } from "../document.js";
import { CONFERENCE, type ConferenceData, type Query, referenceOf } from "./query.js";

/** Returns one row for each action with its newest report, whose audience is also that of the action. */
export async function readFollowUp(query: Query, _locale: Locale, isInternal: boolean): Promise<Document> {
  const conference = await query<Conference>(CONCLUSIONS);
  const rows: DataRow[] = [];
  for (const { number: edition, conclusions } of conference.followUp)
    for (const { id, symbol, title } of conclusions)
      for await (const { country, reports, ...action } of actionsOf(query, id))
        if (isInternal || reports[0]?.["audience"] === "ALL")
          rows.push({ edition, symbol, title, ...country, ...action, ...reports[0] });
  const columns = "edition symbol title country_code country action agency due_on status report reported_at audience";
  return { reference: referenceOf(conference), data: { columns: columns.split(" "), rows } };
}

async function* actionsOf(query: Query, conclusionId: string): AsyncGenerator<Action> {
  let after: string | null = null;
  do {
    const conference: ActionPage = await query<ActionPage>(ACTIONS, { conclusionId, after });
    const page = conference.followUp.flatMap(({ conclusions }) => conclusions)[0]?.actions;
    yield* page?.nodes ?? [];
    after = page?.pageInfo.hasNextPage ? page.pageInfo.endCursor : null;
  } while (after);
}

const CONCLUSIONS = parse(`query ($id: ID!, $locale: Locale!) {
  conference(id: $id) { ${CONFERENCE} followUp { number conclusions { id symbol title(locale: $locale) } } }
}`);

/** The aliases are the columns. A page stays within the limit of rows even if its actions have all the reports that they may have. */
const ACTIONS = parse(`query ($id: ID!, $locale: Locale!, $conclusionId: ID!, $after: String) {
  conference(id: $id) {
    followUp {
      conclusions(id: $conclusionId) {
        actions(first: 80, after: $after) {
          pageInfo { hasNextPage endCursor }
          nodes {
            action: text agency due_on: dueOn status
            country { country_code: code country: name(locale: $locale) }
            reports { report: text reported_at: reportedAt audience }
          }
        }
      }
    }
  }
}`);

interface Conference extends ConferenceData {
  followUp: { number: number; conclusions: { id: string; symbol: string; title: string }[] }[];
}

interface ActionPage {
  followUp: {
    conclusions: { actions: { pageInfo: { hasNextPage: boolean; endCursor: string }; nodes: Action[] } }[];
  }[];
}

interface Action {
  action: string;
  agency: string | null;
  due_on: string | null;
  status: string;
  country: DataRow;
  reports: DataRow[];
}
