import type { RenderResult, RenderTask } from "./renderer.js";

/** The main file of the process that `Renderer` starts. It answers each task with one message. */
process.on("message", (task: string) => {
  render(JSON.parse(task) as RenderTask).then(reply, (error: unknown) => reply({ error: String(error) }));
});

const reply = (result: RenderResult): void => void process.send!(result);

/** Loads each library when it is first needed. Those for PDF and for pictures are optional. */
async function render(task: RenderTask): Promise<RenderResult> {
  if (task.format === "EMBLEM")
    return (await import("../masthead/convert-emblem.js")).convertEmblem(Buffer.from(task.base64, "base64"));
  if (task.format === "CSV") return { content: (await import("./render-csv.js")).renderCsv(task.data) };
  if (task.format === "DOCX") return { content: await (await import("./render-docx.js")).renderDocx(task.pages) };
  return { content: (await import("./render-pdf.js")).renderPdf(task.pages) };
}
