/** Returns the texts that lead from a former field to the current one. */
export function deprecation(current: string): { readonly description: string; readonly deprecationReason: string } {
  return { description: `The former name of \`${current}\`.`, deprecationReason: `Use \`${current}\`.` };
}

/** Returns a field that the table of former names refers to. Throws if it does not exist. */
export function fieldOf<Field>(fields: Readonly<Record<string, Field>>, typeName: string, name: string): Field {
  const field = fields[name];
  if (!field) throw new Error(`The table of former names refers to ${typeName}.${name}, which does not exist.`);
  return field;
}
