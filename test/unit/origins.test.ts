import { expect, it } from "@jest/globals";
import { originCheck } from "../../src/platform/http/cors.js";

it("a demo server allows only the origins of its own machine", () => {
  const isAllowed = (origin: string) => originCheck([], true)({ headers: { origin } } as never);
  const local = ["http://localhost:5173", "http://127.0.0.1:3000", "https://localhost", "http://[::1]:8080"];
  const foreign = ["http://localhost.evil.test", "http://127.0.0.1.evil.test", "http://10.0.0.1", "null"];
  expect([...local, ...foreign].filter(isAllowed)).toEqual(local);
});
