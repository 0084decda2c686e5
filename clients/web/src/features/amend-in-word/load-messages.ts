import { loadMessages } from "../../messages/messages.js";

export async function withWordMessages<Module>(module: Promise<Module>): Promise<Module> {
  await Promise.all((["amendInWord", "files", "upload"] as const).map(loadMessages));
  return module;
}
