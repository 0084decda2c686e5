import { getNamedType, isInputObjectType, isUnionType } from "graphql";
import { codeBlock, definitions, link, list, members, membersOf } from "./html.mjs";
import { paragraph, section, typeLink } from "./html.mjs";

/** Renders a query, mutation or subscription with all that a caller needs: input, result, errors and examples. */
export function operationPage({ kind, field }, module, examples) {
  const inputs = field.args.map(({ type }) => getNamedType(type)).filter(isInputObjectType);
  const own = examples.filter((example) => example.kind === kind && example.field === field.name);
  return [
    `<p class="kind">${kind}${module ? ` in ${link(`module/${module.id}`, module.title)}` : ""}</p>`,
    `<h1>${field.name}</h1>`,
    paragraph(field.description),
    section("Arguments", members(field.args)),
    ...inputs.map((input) => `<h3>Fields of ${typeLink(input)}</h3>${members(membersOf(input))}`),
    section("Result", result(field.type)),
    section("Example", example(own)),
  ].join("");
}

function result(type) {
  const named = getNamedType(type);
  if (!isUnionType(named)) return definitions([[typeLink(type), named.description]]);
  const isError = (member) => member.getInterfaces().some(({ name }) => name === "DomainError");
  const successes = named.getTypes().filter((member) => !isError(member));
  const errors = named.getTypes().filter(isError);
  return [
    `<p>${typeLink(type)} is one of these types.</p>`,
    ...successes.map((one) => `<h3>${typeLink(one)}</h3>${paragraph(one.description)}${members(membersOf(one))}`),
    errors.length > 0 ? "<h3>Errors</h3>" : "",
    definitions(errors.map((error) => [typeLink(error), error.description])),
  ].join("");
}

/** Shows the first example, and links the others. */
function example([first, ...others]) {
  if (!first) return "";
  const open = ({ name }, text = name) => `<a href="/graphql#example=${name}">${text}</a>`;
  return [
    `<p>${open(first, `Open ${first.name} in the playground`)}</p>`,
    codeBlock(first.query),
    first.variables === "{}" ? "" : `<h3>Variables</h3>${codeBlock(first.variables)}`,
    others.length > 0 ? `<h3>More examples in the playground</h3>${list(others.map((other) => open(other)))}` : "",
  ].join("");
}
