/** @type {(id: string) => HTMLElement} */
export const element = (id) => document.getElementById(id);

/**
 * Creates an element. Strings among the children become text, never markup.
 *
 * @type {(tag: string, properties: object, ...children: (Node | string)[]) => HTMLElement}
 */
export function create(tag, properties, ...children) {
  const created = Object.assign(document.createElement(tag), properties);
  created.append(...children);
  return created;
}
