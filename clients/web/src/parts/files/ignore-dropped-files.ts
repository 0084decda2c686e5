/** Keeps the browser from opening a dropped file in place of the page. Returns a function that stops it. */
export function ignoreDroppedFiles(): () => void {
  const ignore = (event: DragEvent): void => {
    const isTaken = event.defaultPrevented || (event.target as HTMLInputElement).type === "file";
    if (isTaken || !event.dataTransfer?.types.includes("Files")) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = "none";
  };
  addEventListener("dragover", ignore);
  return () => removeEventListener("dragover", ignore);
}
