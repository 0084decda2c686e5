import { signIn as openSession } from "../../dist/clients/sdk/session.js";

/** Signs in and returns a function that sends a GraphQL document and returns its data. */
export async function signIn(url, accessCode) {
  const session = await openSession({ url, accessCode });
  return (query, variables) => session.request(query, variables);
}

/** Sends a mutation and returns the selected fields of its success type. Throws if the server refuses it. */
export async function mutate(client, name, input, fields = "__typename") {
  const type = name[0].toUpperCase() + name.slice(1);
  const query = `mutation ($input: ${type}Input!) { ${name}(input: $input) { ... on ${type}Success { ${fields} } ... on DomainError { code message } } }`;
  const { [name]: answer } = await client(query, { input });
  if (answer.code) throw new Error(`${name}: ${answer.code} ${answer.message}`);
  return answer;
}
