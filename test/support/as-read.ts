/**
 * Sends an input as somebody who has read the present words: if a guard that was left out is refused, it is sent as the refusal
 * names it. For tests in which words change, and whose subject is not the guard.
 */
export async function asRead(input: any, send: (input: object) => Promise<any>): Promise<any> {
  const result = await send(input);
  const named = [...(result.message?.split("Read it again, then send ")[1] ?? "").matchAll(/`([\w.[\]]+): (.*?)`/g)];
  const guarded = structuredClone(input);
  for (const [, path, value] of named) {
    const keys = path.match(/\w+/g);
    const owner = keys.slice(0, -1).reduce((object, key) => (object[key] ??= {}), guarded);
    if (owner[keys.at(-1)] != null) return result;
    owner[keys.at(-1)] = JSON.parse(value);
  }
  return named.length > 0 ? asRead(guarded, send) : result;
}
