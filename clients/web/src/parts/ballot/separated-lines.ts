import type { MotionFieldsFragment } from "../../api/generated/types.js";

/** The paragraphs of a separate vote, one to a line. A paragraph without a translation stands in its original language. */
export const separatedLines = ({ motion }: MotionFieldsFragment): string | undefined =>
  motion?.division?.separated
    .map(({ label, text }, index) => `${label ?? ""} ${text ?? motion.original?.separated[index]?.text}`.trim())
    .join("\n");
