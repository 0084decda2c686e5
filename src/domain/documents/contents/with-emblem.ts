import { parse } from "graphql";
import type { Masthead, Pages } from "../document.js";
import type { Query } from "./query.js";

/** Adds the emblem. It has a query of its own, because a long document may need all rows that an operation can load. */
export async function withEmblem(query: Query, pages: Pages): Promise<Pages> {
  const { emblem } = await query<Pick<Masthead, "emblem">>(EMBLEM, { id: pages.masthead.conferenceId });
  return { ...pages, masthead: { ...pages.masthead, emblem } };
}

const EMBLEM = parse("query ($id: ID!) { conference(id: $id) { emblem { width height dataUrl } } }");
