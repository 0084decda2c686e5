import { getNamedType, isAbstractType, isEnumType, isInputObjectType, isInterfaceType } from "graphql";
import { isIntrospectionType, isObjectType, isScalarType, isUnionType } from "graphql";
import { definitions, link, list, members, membersOf, paragraph, section, typeLink } from "./html.mjs";

const hasInterface = (name) => (type) => isObjectType(type) && type.getInterfaces().some((one) => one.name === name);

/** The groups of the list of types. A type belongs to the first that fits. */
const KINDS = [
  ["interface", "Interfaces", isInterfaceType],
  ["event", "Events", hasInterface("RoundTableEvent")],
  ["error", "Errors", hasInterface("DomainError")],
  ["result", "Results of mutations", (type) => /.(Result|Success)$/.test(type.name)],
  ["object", "Objects", isObjectType],
  ["union", "Unions", isUnionType],
  ["input", "Inputs", isInputObjectType],
  ["enum", "Enums", isEnumType],
  ["scalar", "Scalars", isScalarType],
];

/** Returns all types except the three root types. */
export function readTypes(schema) {
  const roots = [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()];
  const usedBy = new Map();
  const types = Object.values(schema.getTypeMap()).filter((type) => !isIntrospectionType(type));
  for (const type of types) {
    for (const field of membersOf(type).filter((one) => one.type)) {
      const user = roots.includes(type)
        ? link(`${type.name.toLowerCase()}/${field.name}`, field.name)
        : link(`type/${type.name}/${field.name}`, `${type.name}.${field.name}`);
      for (const used of [field, ...(field.args ?? [])]) {
        const named = getNamedType(used.type);
        usedBy.set(named, (usedBy.get(named) ?? new Set()).add(user));
      }
    }
  }
  return types
    .filter((type) => !roots.includes(type))
    .sort((a, b) => a.name.localeCompare(b.name, "en"))
    .map((type) => ({
      type,
      kind: KINDS.find(([, , fits]) => fits(type))[0],
      usedBy: [...(usedBy.get(type) ?? [])],
    }));
}

const possibleTypes = (schema, type) => (isAbstractType(type) ? schema.getPossibleTypes(type) : []);

/** `note` is HTML. */
export function typePage({ type, kind, usedBy }, schema, note = "") {
  const interfaces = type.getInterfaces?.() ?? [];
  const possible = possibleTypes(schema, type).map((one) => [typeLink(one), one.description]);
  return [
    `<p class="kind">${kind}</p><h1>${type.name}</h1>`,
    paragraph(type.description),
    interfaces.length > 0 ? `<p>Implements ${interfaces.map(typeLink).join(", ")}.</p>` : "",
    note && `<p class="note">${note}</p>`,
    section(isEnumType(type) ? "Values" : "Fields", members(membersOf(type))),
    section("Possible types", definitions(possible)),
    isScalarType(type) ? "" : section("Used by", list(usedBy)),
  ].join("");
}

export function typeListPage(heading, types) {
  const groups = KINDS.map(([wanted, title]) => {
    const matching = types.filter(({ kind }) => kind === wanted);
    const names = list(matching.map(({ type }) => typeLink(type)));
    return names && `<details><summary>${title} (${matching.length})</summary>${names}</details>`;
  });
  return `<h1>${heading}</h1>${groups.join("")}`;
}
