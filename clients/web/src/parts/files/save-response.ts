/** Saves a response as a file, by default under the name that the server has given it. Throws if it is an error. */
export async function saveResponse(response: Response, name?: string): Promise<void> {
  if (!response.ok) throw new Error(String(response.status));
  const [, given = ""] = /filename="(.+)"/.exec(response.headers.get("content-disposition") ?? "") ?? [];
  saveFile(await response.blob(), name ?? given);
}

export function saveFile(content: Blob, name: string): void {
  const address = URL.createObjectURL(content);
  Object.assign(document.createElement("a"), { href: address, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(address), 60_000);
}
