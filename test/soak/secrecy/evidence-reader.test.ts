// Covers: platform/sealing/ domain/ballot/secret/
import { describe, expect, it } from "@jest/globals";
import type { TestBallot } from "./test-ballot.js";
import { EvidenceReader } from "./evidence-reader.js";

const ballot: TestBallot = {
  id: "b0b0b0b0-0000-4000-8000-000000000001",
  name: "one",
  voters: [],
  optionIds: {
    FOR: "b0b0b0b0-0000-4000-8000-000000000002",
    AGAINST: "b0b0b0b0-0000-4000-8000-000000000003",
    ABSTAIN: "b0b0b0b0-0000-4000-8000-000000000004",
  },
  decryptedPapers: new Map(),
};
const reader = new EvidenceReader([ballot]);
/** A stored text of three letters and the bytes after it. */
const stored = (next: Buffer): Buffer => Buffer.concat([Buffer.from([9]), Buffer.from("FOR"), next]);

describe("a choice in binary data", () => {
  it("is recognised before any binary value, also before bytes that look like capital letters", () => {
    expect(reader.read(stored(Buffer.alloc(0))).choice).toBe("FOR");
    expect(reader.read(stored(Buffer.from([0x41, 0x42, 0x43, 0x11, 0x80, 0xfd, 0x02, 0x00]))).choice).toBe("FOR");
  });

  it("is not recognised as the beginning of a longer word", () => {
    for (const text of ["\tFORMAT of the file", "\tFORMAT", "\tFORCED"])
      expect(reader.read(Buffer.from(text)).choice).toBeNull();
  });
});
