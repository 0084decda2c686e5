import type { RenderResult, RenderTask } from "./renderer.js";

/** The main file of the process that `Renderer` starts. It answers each task with one message. */
process.on("message", (task: string) => {
  render(JSON.parse(task) as RenderTask).then(
    (content) => reply({ content }),
    (error: unknown) => reply({ error: String(error) }),
  );
});

const reply = (result: RenderResult): void => void process.send!(result);

/** Loads each library when it is first needed. The one for PDF is optional. */
async function render(task: RenderTask): Promise<Uint8Array> {
  if (task.format === "CSV") return (await import("./render-csv.js")).renderCsv(task.data);
  if (task.format === "DOCX") return (await import("./render-docx.js")).renderDocx(task.pages);
  return (await import("./render-pdf.js")).renderPdf(task.pages);
}
