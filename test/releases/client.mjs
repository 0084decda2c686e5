import { signIn as openSession } from "../../dist/clients/sdk/session.js";

/**
 * Returns a client of the API at `url` for the owner of an access code. It throws on every error, also on a domain error.
 * @param {string} url
 * @param {string} accessCode
 */
export async function signIn(url, accessCode) {
  const session = await openSession({ url, accessCode });
  const query = (text, variables = {}) => session.request(text, variables);
  const mutate = async (name, input, fields = "__typename") => {
    const type = name[0].toUpperCase() + name.slice(1);
    const selection = `... on ${type}Success { ${fields} } ... on DomainError { code message }`;
    const data = await query(`mutation ($input: ${type}Input!) { ${name}(input: $input) { ${selection} } }`, { input });
    if (data[name].code) throw new Error(`${name}: ${data[name].message}`);
    return data[name];
  };
  return { query, mutate };
}
