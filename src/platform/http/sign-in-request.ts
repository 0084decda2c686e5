import { getOperationAST, Kind, OperationTypeNode, parse } from "graphql";
import { z } from "zod";
import { LIMITS } from "../graphql/limits.js";

const SIGN_IN_FIELDS = new Set(["signIn", "refreshSession"]);
const Body = z.object({ query: z.string(), operationName: z.string().nullish() });

/** Whether the operation of a request, which is not validated yet, does nothing but ask for new tokens. */
export function onlySignsIn(body: unknown): boolean {
  const { data } = Body.safeParse(body);
  if (!data || ![...SIGN_IN_FIELDS].some((name) => data.query.includes(name))) return false;
  try {
    const operation = getOperationAST(parse(data.query, { maxTokens: LIMITS.tokens }), data.operationName);
    if (operation?.operation !== OperationTypeNode.MUTATION) return false;
    const names = operation.selectionSet.selections
      .map((selection) => (selection.kind === Kind.FIELD ? selection.name.value : "..."))
      .filter((name) => name !== "__typename");
    return names.length > 0 && names.every((name) => SIGN_IN_FIELDS.has(name));
  } catch {
    return false;
  }
}
