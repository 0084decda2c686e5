import type { MotionFieldsFragment } from "../../api/generated/types.js";

/** The paragraphs of a separate vote, one to a line. A paragraph without a translation stands in its original language. */
export const separatedLines = ({ motion }: MotionFieldsFragment): string | undefined =>
  motion?.division?.separated
    .map((one, index) => (one.text === null ? motion.original!.separated[index]! : one))
    .map(({ label, text }) => (label ? `${label} ${text}` : text))
    .join("\n");
