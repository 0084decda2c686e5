import { codeBlock, definitions, link, membersOf, paragraph, section } from "./html.mjs";
import { operationsOf } from "./modules.mjs";
import { operationPage } from "./operation-page.mjs";
import { readTypes, typeListPage, typePage } from "./type-pages.mjs";

const HEADINGS = { query: "Queries", mutation: "Mutations", subscription: "Subscriptions" };

/**
 * Returns the menu, the HTML of each page by its path, and the names that the search finds. `core` has the menu of the core,
 * and the pages that are shorter there.
 */
export function renderReference(sources) {
  const { schema, coreSchema, modules, examples } = sources;
  const types = readTypes(schema);
  const operations = operationsOf(schema);
  const pages = {
    "": introductionPage(sources, operations, topics(modules)),
    types: typeListPage("All types", types),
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
  ];
  const inCore = new Set(namesOf(operationsOf(coreSchema), readTypes(coreSchema)).map(({ path }) => path));
  const names = namesOf(operations, types).map((name) => ({ ...name, isCore: inCore.has(name.path) }));
  return { navigation: list(menu), pages, names, core: renderCore(sources) };
}

function renderCore(sources) {
  const { schema, coreSchema, coreOperations } = sources;
  const types = readTypes(coreSchema);
  const beyond = `<h2>Beyond the core</h2><p>Amendments, speakers, translations, documents and much more are at the same endpoint. ${showAll("")}</p>`;
  const pages = {
    "": introductionPage(sources, operationsOf(coreSchema), beyond),
    types: typeListPage("Types of the core", types),
  };
  for (const entry of types) {
    const { name } = entry.type;
    const [shown, all] = [entry.type, schema.getType(name)].map((type) => membersOf(type).length);
    const rest = shown < all ? `The core has ${shown} of its ${all} fields. ${showAll(`type/${name}`)}` : "";
    pages[`type/${name}`] = typePage(entry, coreSchema, rest);
  }
  const groups = Object.entries(coreOperations).map(
    ([title, summaries]) => `<strong>${title}</strong>${list(Object.keys(summaries).map(operationLink))}`,
  );
  return { navigation: list([link("", "Introduction"), ...groups, link("types", "Types of the core")]), pages };
}

const showAll = (path) => `<a href="?all#/${path}">Show everything</a>`;

/** Links a root field such as `Mutation.signIn`. */
function operationLink(field) {
  const [root, name] = field.split(".");
  return link(`${root.toLowerCase()}/${name}`, name);
}

const pathOf = ({ kind, field }) => `${kind}/${field.name}`;
const moduleLink = ({ id, title }) => link(`module/${id}`, title);

/** @type {(items: string[]) => string} */
const list = (items) => `<ul><li>${items.join("</li><li>")}</li></ul>`;

/** @type {<Module extends { group: string }>(modules: Module[]) => [group: string, members: Module[]][]} */
const groupsOf = (modules) =>
  [...new Set(modules.map(({ group }) => group))].map((name) => [name, modules.filter(({ group }) => group === name)]);

function topics(modules) {
  const groups = groupsOf(modules).map(
    ([group, members]) => `<h3>${group}</h3>${definitions(members.map((one) => [moduleLink(one), one.summary]))}`,
  );
  return section("Operations by topic", groups.join(""));
}

function introductionPage({ introduction, coreOperations, examples }, operations, end) {
  const parts = {
    end: () => end,
    main: () => Object.entries(coreOperations).map(mainGroup).join(""),
    subscriptions: () => operationList(operations, "subscription"),
    example: (wanted) => codeBlock(examples.find(({ name }) => name === wanted).query),
  };
  return introduction.replace(/\{\{(\w+) ?(\w*)\}\}/g, (_all, part, argument) => parts[part](argument));
}

function mainGroup([title, summaries]) {
  const entry = ([field, summary]) => [`<code>${operationLink(field)}</code>`, summary];
  return `<section><h3>${title}</h3>${definitions(Object.entries(summaries).map(entry))}</section>`;
}

function modulePage({ title, summary, operations }) {
  const lists = Object.entries(HEADINGS).map(([kind, heading]) => section(heading, operationList(operations, kind)));
  return `<h1>${title}</h1>${paragraph(summary)}${lists.join("")}`;
}

function operationList(operations, wanted) {
  const matching = operations.filter(({ kind }) => kind === wanted);
  return definitions(
    matching.map((one) => [`<code>${link(pathOf(one), one.field.name)}</code>`, one.field.description]),
  );
}

/** Of names that match equally well, the search shows the earlier one first: operations, then types, then their members. */
function namesOf(operations, types) {
  const entry = (name, kind, path, { description }) => ({
    name,
    kind,
    path,
    about: (description ?? "").replaceAll("`", ""),
  });
  return [
    ...operations.map((one) => entry(one.field.name, one.kind, pathOf(one), one.field)),
    ...types.map(({ type, kind }) => entry(type.name, kind, `type/${type.name}`, type)),
    ...types.flatMap(({ type, kind }) =>
      membersOf(type).map((one) => {
        const path = `type/${type.name}/${one.name}`;
        return entry(`${type.name}.${one.name}`, kind === "enum" ? "value" : "field", path, one);
      }),
    ),
  ];
}
