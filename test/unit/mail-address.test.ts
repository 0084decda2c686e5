import { expect, it } from "@jest/globals";
import { readAddress } from "../../src/domain/conference/contacts/address.rules.js";

it.each([
  ["ana@example.org", "ana@example.org"],
  [" \u00a0Ana.O'Neil+un@Stat.Example.ORG\t", "Ana.O'Neil+un@stat.example.org"],
  ["MAILTO:ana@example.org", "ana@example.org"],
  ["Ana Díaz <ana@example.org>", "ana@example.org"],
  ['"Díaz, Ana" <mailto:ana@example.org>;', "ana@example.org"],
  ["'Ana@example.org' <ana@example.org>", "ana@example.org"],
  ["\u200fana@example.org\u200e", "ana@example.org"],
  ["ana@estadística.example", "ana@xn--estadstica-o8a.example"],
])("reads the address in %j", (text, address) => {
  expect(readAddress(text)).toBe(address);
});

it.each([
  "",
  "n/a",
  "ana@example",
  "ana@example..org",
  "ana.@example.org",
  "ana díaz@example.org",
  "ana@127.0.0.1",
  "ana@ex%61mple.org",
  "ana%other.example@example.org",
  "=?utf-8?q?ben?=@example.org",
  "ana@example.org, ben@example.org",
  "ana@example.org ben@example.org",
  "ana@example.org; Ben <ben@example.org>",
  "Ana <ana@example.org>, Ben <ben@example.org>",
  "ana@example.org\r\nBcc: ben@example.org",
  "Ana\n<ana@example.org>",
  "ana@exam\u0085ple.org",
  "mailto:ana@example.org?cc=ben",
  `${"a".repeat(65)}@example.org`,
  `ana@${"example.".repeat(32)}org`,
])("refuses %j", (text) => {
  expect(readAddress(text)).toBeNull();
});
