/**
 * Returns a client of the API at `url` for the owner of an access code.
 * @param {string} url
 * @param {string} accessCode
 */
export async function signIn(url, accessCode) {
  const { accessToken } = await client(url).mutate("signIn", { accessCode }, "accessToken");
  return client(url, { authorization: `Bearer ${accessToken}` });
}

/** Returns a client whose queries and mutations throw on every error, also on a domain error. */
function client(url, headers = {}) {
  const query = async (text, variables = {}) => {
    const response = await fetch(url, {
      method: "POST",
      headers: { "content-type": "application/json", ...headers },
      body: JSON.stringify({ query: text, variables }),
    });
    const { data, errors } = await response.json();
    if (errors) throw new Error(JSON.stringify(errors));
    return data;
  };
  const mutate = async (name, input, fields = "__typename") => {
    const type = name[0].toUpperCase() + name.slice(1);
    const selection = `... on ${type}Success { ${fields} } ... on DomainError { code message }`;
    const data = await query(`mutation ($input: ${type}Input!) { ${name}(input: $input) { ${selection} } }`, { input });
    if (data[name].code) throw new Error(`${name}: ${data[name].message}`);
    return data[name];
  };
  return { query, mutate };
}
