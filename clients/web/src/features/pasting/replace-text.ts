export type Field = HTMLInputElement | HTMLTextAreaElement;

/** Replaces a part of a field as if the user had done it. Only `execCommand` makes a step that Ctrl+Z takes back. */
export function replaceText(field: Field, start: number, end: number, text: string): void {
  const wanted = field.value.slice(0, start) + text + field.value.slice(end);
  field.focus();
  if (wanted !== field.value) {
    field.setSelectionRange(start, end);
    // Chromium inserts text line by line, which takes minutes for a long one. Firefox inserts no HTML into a field.
    const escaped = text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
    const isInserted = text.split("\n").length > 20 && document.execCommand("insertHTML", false, escaped);
    if (!isInserted) document.execCommand(text === "" ? "delete" : "insertText", false, text);
  }
  if (wanted !== field.value) {
    field.value = wanted;
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  field.setSelectionRange(start + text.length, start + text.length);
}

/** Inserts words behind the cursor or the selection, apart from the words around them. */
export function insertAtCursor(field: Field, words: string): void {
  const at = field.selectionEnd!;
  const before = /[^\s([“]/.test(field.value[at - 1] ?? "") ? " " : "";
  const after = /[\p{L}\p{N}]/u.test(field.value[at] ?? "") ? " " : "";
  replaceText(field, at, at, before + words + after);
}
