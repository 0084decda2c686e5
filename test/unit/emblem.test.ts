import { execFileSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import sharp from "sharp";
import { convertEmblem } from "../../src/domain/documents/masthead/convert-emblem.js";
import { signatureProblem } from "../../src/domain/documents/masthead/emblem-problems.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { picture } from "../support/emblems.js";

const red = () => picture(40, 20);
const SVG = '<?xml version="1.0"?>\n<!-- Generator -->\n<svg xmlns="http://www.w3.org/2000/svg"/>';

/** Returns the stored file, or why the upload is refused. */
async function convert(file: Buffer): Promise<Uint8Array | string> {
  const result = signatureProblem(file) ?? (await convertEmblem(file));
  return typeof result === "string" ? result : "problem" in result ? result.problem : result.content;
}

it.each<[string, () => Promise<Buffer>]>([
  ["a PNG file with a palette", () => red().png({ palette: true }).toBuffer()],
  ["an interlaced PNG file", () => red().png({ progressive: true }).toBuffer()],
  ["a PNG file with 16 bits", () => red().toColourspace("rgb16").png().toBuffer()],
  ["a PNG file with bytes after its end", async () => Buffer.concat([await red().png().toBuffer(), Buffer.alloc(9)])],
  ["a progressive JPEG file", () => red().jpeg({ progressive: true }).toBuffer()],
  ["a JPEG file in CMYK", () => red().withIccProfile("cmyk").toColourspace("cmyk").jpeg().toBuffer()],
  ["a JPEG file that a phone has turned", () => picture(20, 40).withMetadata({ orientation: 6 }).jpeg().toBuffer()],
])("%s becomes an upright PNG file of the same colour, without metadata", async (_, save) => {
  const stored = sharp(await convert(await save()));
  const { exif, ...metadata } = await stored.metadata();
  expect(metadata).toMatchObject({ format: "png", width: 40, height: 20, space: "srgb", depth: "uchar" });
  expect(exif).toBeUndefined();
  const [r, g, b] = await stored.raw().toBuffer();
  expect(r! - Math.max(g!, b!)).toBeGreaterThan(140);
});

it("a transparent background stays transparent", async () => {
  const stored = sharp(await convert(await picture(4, 4, "#00000000").png().toBuffer()));
  expect((await stored.raw().toBuffer())[3]).toBe(0);
});

it.each(["png", "jpeg"] as const)("a %s file that ends early is refused as damaged", async (format) => {
  const noise = { type: "gaussian", mean: 128, sigma: 40 } as const;
  const create = { width: 100, height: 100, channels: 3, background: "grey", noise } as const;
  const file = await sharp({ create }).toFormat(format).toBuffer();
  for (const length of [0, 4, 30, file.length >> 1, file.length - 100])
    expect([length, await convert(file.subarray(0, length))]).toEqual([length, "EMBLEM_DAMAGED"]);
});

it("other formats are refused by their content", async () => {
  for (const encoding of ["utf8", "utf16le"] as const)
    expect(await convert(Buffer.from(`\ufeff${SVG}`, encoding))).toBe("EMBLEM_IS_SVG");
  for (const format of ["webp", "gif", "tiff"] as const)
    expect(await convert(await red().toFormat(format).toBuffer())).toBe("EMBLEM_OTHER_FORMAT");
  expect(await convert(Buffer.from("--x\r\nContent-Disposition: form-data"))).toBe("EMBLEM_IN_FORM");
});

// Only Linux applies this limit to all memory of a process.
(process.platform === "linux" ? it : it.skip)(
  "a valid picture that does not fit into the memory is too large",
  async () => {
    // An interlaced picture is decoded at once. This one needs 275 MiB.
    const input = await picture(6_000, 6_000)
      .ensureAlpha()
      .toColourspace("rgb16")
      .png({ progressive: true })
      .toBuffer();
    const program = `import("./dist/src/domain/documents/masthead/convert-emblem.js")
    .then(({ convertEmblem }) => convertEmblem(fs.readFileSync(0))).then(({ problem }) => console.log(problem))`;
    // From Node 24 on, an idle process already reserves 500 MiB that count towards the limit.
    const status = execFileSync(process.execPath, ["-p", 'fs.readFileSync("/proc/self/status", "utf8")'], { env: {} });
    const kibibytes = Number(/VmData:\s*(\d+)/.exec(status.toString())![1]) + 230_000;
    const args = ["-c", `ulimit -d ${kibibytes} && exec "$0" -e "$1"`, process.execPath, program];
    const options = { input, cwd: packageRoot(), env: { VIPS_CONCURRENCY: "1" } };
    expect(execFileSync("/bin/sh", args, options).toString()).toBe("EMBLEM_OUT_OF_MEMORY\n");
  },
);
