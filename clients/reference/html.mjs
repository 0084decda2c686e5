/** The parts that the pages share. Every text from the schema or an example goes through `escape`. */
import { getNamedType, print } from "graphql";

export const escape = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/** Descriptions use no Markdown except `code`. */
export const prose = (text) => escape(text ?? "").replace(/`([^`]+)`/g, "<code>$1</code>");

export const paragraph = (text) => (text ? `<p>${prose(text)}</p>` : "");

export const link = (path, text) => `<a href="#/${path}">${escape(text)}</a>`;

/** Links the name in a type such as `[Ballot!]!`. */
export function typeLink(type) {
  const { name } = getNamedType(type);
  return `<code>${String(type).replace(name, link(`type/${name}`, name))}</code>`;
}

export const section = (title, body) => (body ? `<h2>${title}</h2>${body}` : "");

/** @param {[term: string, description?: string][]} entries */
export function definitions(entries) {
  const rows = entries.map(([term, description]) => `<dt>${term}</dt><dd>${prose(description)}</dd>`);
  return rows.length > 0 ? `<dl>${rows.join("")}</dl>` : "";
}

export const list = (items) => (items.length > 0 ? `<ul class="names"><li>${items.join("</li><li>")}</li></ul>` : "");

/** Lists fields, arguments or enum values. */
export const members = (all) => (all.length > 0 ? `<dl>${all.map(member).join("")}</dl>` : "");

function member({ name, type, description, args = [], astNode }) {
  const preset = astNode?.defaultValue ? ` = <code>${escape(print(astNode.defaultValue))}</code>` : "";
  const term = `<code class="name">${name}</code>${type ? `: ${typeLink(type)}` : ""}${preset}`;
  return `<dt data-name="${name}">${term}</dt><dd>${prose(description)}${members(args)}</dd>`;
}

/** The fields of a type, or the values of an enum. */
export const membersOf = (type) => type.getValues?.() ?? Object.values(type.getFields?.() ?? {});

export function codeBlock(text) {
  return `<pre><code>${escape(text.trim()).replace(/^ *#.*$/gm, '<span class="comment">$&</span>')}</code></pre>`;
}
