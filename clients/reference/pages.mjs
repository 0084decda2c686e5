import { codeBlock, definitions, link, membersOf, paragraph, section } from "./html.mjs";
import { MAIN_OPERATIONS } from "./main-operations.mjs";
import { operationsOf } from "./modules.mjs";
import { operationPage } from "./operation-page.mjs";
import { deprecatedPage, readTypes, typeListPage, typePage } from "./type-pages.mjs";

const HEADINGS = { query: "Queries", mutation: "Mutations", subscription: "Subscriptions" };

/** Returns the menu, the HTML of each page by its path, and the names that the search finds. */
export function renderReference({ schema, modules, examples, introduction }) {
  const types = readTypes(schema);
  const operations = operationsOf(schema);
  const pages = {
    "": introductionPage(introduction, { modules, operations, examples }),
    types: typeListPage(types),
    deprecated: deprecatedPage(types, schema),
  };
  for (const module of modules) pages[`module/${module.id}`] = modulePage(module);
  for (const operation of operations) {
    const module = modules.find((one) => one.operations.some(({ field }) => field === operation.field));
    pages[pathOf(operation)] = operationPage(operation, module, examples);
  }
  for (const entry of types) pages[`type/${entry.type.name}`] = typePage(entry, schema);
  const menu = [
    link("", "Introduction"),
    ...groupsOf(modules).map(([group, members]) => `<strong>${group}</strong>${list(members.map(moduleLink))}`),
    link("types", "All types"),
    link("deprecated", "Deprecated names"),
  ];
  return { navigation: list(menu), pages, names: namesOf(operations, types) };
}

const pathOf = ({ kind, field }) => `${kind}/${field.name}`;
const moduleLink = ({ id, title }) => link(`module/${id}`, title);

/** @type {(items: string[]) => string} */
const list = (items) => `<ul><li>${items.join("</li><li>")}</li></ul>`;

/** @type {<Module extends { group: string }>(modules: Module[]) => [group: string, members: Module[]][]} */
const groupsOf = (modules) =>
  [...new Set(modules.map(({ group }) => group))].map((name) => [name, modules.filter(({ group }) => group === name)]);

function introductionPage(template, { modules, operations, examples }) {
  const parts = {
    modules: () =>
      groupsOf(modules)
        .map(
          ([group, members]) => `<h3>${group}</h3>${definitions(members.map((one) => [moduleLink(one), one.summary]))}`,
        )
        .join(""),
    main: () => Object.entries(MAIN_OPERATIONS).map(mainGroup).join(""),
    subscriptions: () => operationList(operations, "subscription"),
    example: (wanted) => codeBlock(examples.find(({ name }) => name === wanted).query),
  };
  return template.replace(/\{\{(\w+) ?(\w*)\}\}/g, (_all, part, argument) => parts[part](argument));
}

function mainGroup([title, summaries]) {
  const entry = ([path, summary]) => [`<code>${link(path, path.split("/")[1])}</code>`, summary];
  return `<section><h3>${title}</h3>${definitions(Object.entries(summaries).map(entry))}</section>`;
}

function modulePage({ title, summary, operations }) {
  const lists = Object.entries(HEADINGS).map(([kind, heading]) => section(heading, operationList(operations, kind)));
  return `<h1>${title}</h1>${paragraph(summary)}${lists.join("")}`;
}

function operationList(operations, wanted) {
  const matching = operations.filter(({ kind, field }) => kind === wanted && !field.deprecationReason);
  return definitions(
    matching.map((one) => [`<code>${link(pathOf(one), one.field.name)}</code>`, one.field.description]),
  );
}

/** Of names that match equally well, the search shows the earlier one first: operations, then types, then their members. */
function namesOf(operations, types) {
  const entry = (name, kind, path, { description, deprecationReason }, isDeprecated) => ({
    name,
    kind,
    path,
    about: (deprecationReason ?? description ?? "").replaceAll("`", ""),
    isDeprecated: Boolean(deprecationReason || isDeprecated),
  });
  return [
    ...operations.map((one) => entry(one.field.name, one.kind, pathOf(one), one.field)),
    ...types.map(({ type, kind, isDeprecated }) => entry(type.name, kind, `type/${type.name}`, type, isDeprecated)),
    ...types.flatMap(({ type, kind, isDeprecated }) =>
      membersOf(type).map((one) => {
        const path = `type/${type.name}/${one.name}`;
        return entry(`${type.name}.${one.name}`, kind === "enum" ? "value" : "field", path, one, isDeprecated);
      }),
    ),
  ];
}
