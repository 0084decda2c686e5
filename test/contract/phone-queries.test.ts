import { describe, expect, it } from "@jest/globals";
import {
  type DocumentNode,
  getNullableType,
  getOperationAST,
  isListType,
  Kind,
  parse,
  type ASTNode,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";
import { builtSchema, isShareableField, planRead } from "../support/built-schema.js";
import { webOperations } from "../support/operations.js";
import { operationsReachedFrom } from "../support/page-queries.js";

/** Queries that may be executed for each phone, with the reason. */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  WebServerTime: "Each answer must have its own time.",
  FrameViewer: "It asks only for the viewer's own data. Phones share the statements.",
  FrameConference: "It asks for the viewer's own role. Phones share the statements.",
  OwnRoundTable: "It asks where the viewer belongs. Phones share the statements.",
  DelegateOwnVote: "It asks for the viewer's own vote. Phones share the statements.",
  BreakoutOurPriorities: "It asks only for the own delegation's choice. Phones share the statements.",
  UnreadOfRoundTable: "It asks for the viewer's own read marks. Phones share the statements.",
  Presentation: "Only the few polls are repeated, for the viewer's answers. The questions are shared.",
  TextDraftingGroups: "Only the links to a text's few groups are repeated, which depend on the admission there.",
  DelegateAgendaOrigins: "One person opens the agenda.",
  PrivateDrafts: "One person opens the agenda, and sees the drafts of that delegation.",
  OwnNotices: "One person opens the notices.",
  OwnDelegation: "One phone asks when its admission has ended.",
  CallsElsewhere: "Only a phone asks that is away from the open round table where its delegation works.",
  ConferenceCursors: "Only such a phone asks, and only when its cursors are no longer valid.",
  RegionOfDelegation: "Only the few delegations ask that stay in the plenary during a split.",
  SecretBallotObstacle: "Only the lead of a region asks.",
  FormerDelegations: "It reads a few names by id, and only where a delegation that has left has written something.",
  DiscussionFiles: "One person opens the downloads.",
  WritingTopicIdeas: "One person drafts a text from a topic.",
  WritingDraft: "One person opens a draft.",
  ReadText: "One person types a text.",
  ReadWordingNotes: "One person types an amendment.",
};

const isOtherPage = (file: string): boolean => /^pages\/(?!delegate\/|round-table-page)/.test(file);
const queries = [...operationsReachedFrom("main.tsx", isOtherPage)].filter((name) =>
  /^query /m.test(webOperations.get(name) ?? ""),
);

describe("the queries that the delegate page can send", () => {
  it("are found, also in code that the page loads later", () => {
    expect(queries).toEqual(expect.arrayContaining(["StrawPoll", "Breakout", "BreakoutIdeas"]));
  });

  it("are executed once for all phones with the same rights", () => {
    const checked = queries.filter((name) => !(name in EXCEPTIONS));
    expect(checked.flatMap((name) => faultsOf(webOperations.get(name)!).map((fault) => `${name}: ${fault}`))).toEqual(
      [],
    );
  });

  it("need each of their exceptions", () => {
    const isNeeded = (name: string): boolean => queries.includes(name) && faultsOf(webOperations.get(name)!).length > 0;
    expect(Object.keys(EXCEPTIONS).filter((name) => !isNeeded(name))).toEqual([]);
  });

  it("are read together where their exception says so", () => {
    const promised = Object.keys(EXCEPTIONS).filter((name) => EXCEPTIONS[name]!.includes("share the statements"));
    const alone = promised.filter((name) => {
      const document = parse(webOperations.get(name)!);
      return planRead(builtSchema, document, getOperationAST(document)!) === null;
    });
    expect(promised).toContain("OwnRoundTable");
    expect(alone).toEqual([]);
  });

  it.each([
    ["{ node(id: 1) { id } }", "no shared read"],
    ["{ roundTable(id: 1) { id } recommendation(id: 2) { id } }", "no shared read"],
    ["{ recommendation(id: 1) { origins { id symbol title } } }", "most fields are personal"],
    [
      "{ recommendation(id: 1) { id ballots { ...F } } } fragment F on Ballot { hasVoted }",
      "Ballot.hasVoted is personal and in a list",
    ],
  ])("would fail with %s", (query, fault) => {
    expect(faultsOf(query)).toEqual([fault]);
  });
});

/** A personal field in a list makes the server execute the whole list for each viewer. */
function faultsOf(query: string): string[] {
  const document = parse(query);
  const operation = getOperationAST(document)!;
  if (!planRead(builtSchema, document, operation)?.shared) return ["no shared read"];
  const fields = fieldsIn(document, operation, []);
  const personal = fields.filter((path) => path.some(({ isShared }) => !isShared));
  const inLists = personal.filter(
    (path) => path.slice(0, -1).every(({ isShared }) => isShared) && path.slice(0, -1).some(({ isList }) => isList),
  );
  return [
    ...(personal.length > fields.length / 2 ? ["most fields are personal"] : []),
    ...inLists.map((path) => `${path.at(-1)!.name} is personal and in a list`),
  ];
}

type Path = readonly { readonly name: string; readonly isShared: boolean; readonly isList: boolean }[];

/** Returns each selected field with the fields above it. */
function fieldsIn(document: DocumentNode, node: ASTNode, above: Path): Path[] {
  const types = new TypeInfo(builtSchema);
  const path = [...above];
  const found: Path[] = [];
  const visitor = visitWithTypeInfo(types, {
    Field: {
      enter({ name }) {
        const parent = types.getParentType()!;
        const isShared = isShareableField(builtSchema, parent, name.value);
        path.push({
          name: `${parent.name}.${name.value}`,
          isShared,
          isList: isListType(getNullableType(types.getType())),
        });
        found.push([...path]);
      },
      leave: () => void path.pop(),
    },
    FragmentSpread({ name }) {
      const fragment = document.definitions.find(
        (one) => one.kind === Kind.FRAGMENT_DEFINITION && one.name.value === name.value,
      );
      found.push(...fieldsIn(document, fragment!, path));
    },
  });
  visit(node, visitor);
  return found;
}
