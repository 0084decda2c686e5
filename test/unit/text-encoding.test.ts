import { expect, it } from "@jest/globals";
import { decodingsOf } from "../../clients/web/src/pages/secretariat/enrolment/text-encoding.js";

const listWith = (hex: string): Buffer =>
  Buffer.concat([Buffer.from("Country,Name\r\nZM,"), Buffer.from(hex, "hex"), Buffer.from("\r\n")]);

it.each([
  ["José Núñez", "windows-1252", "4a6f73e9204efaf1657a"],
  ["Jiří Dvořáček", "windows-1250", "4a69f8ed2044766ff8e1e8656b"],
  ["Łukasz Wałęsa", "windows-1250", "a3756b61737a205761b3ea7361"],
  ["Ayşe Yıldız Çağlar", "windows-1254", "4179fe652059fd6c64fd7a20c761f06c6172"],
  ["ليلى حداد", "windows-1256", "e1ede1ec20cdcfc7cf"],
  ["Иван Петров", "windows-1251", "c8e2e0ed20cfe5f2f0eee2"],
  ["Νίκος Παπαδάκης", "windows-1253", "cddfeaeff220d0e1f0e1e4dceae7f2"],
  ["דוד לוי", "windows-1255", "e3e5e320ece5e9"],
  ["김민준", "euc-kr", "b1e8b9cec1d8"],
  ["山田 太郎", "shift_jis", "8e5293632091be9859"],
])("reads the name %s in the older encoding %s", (name, encoding, hex) => {
  expect(decodingsOf(listWith(hex))[0]).toMatchObject({ encoding, sample: name });
});

it.each([
  ["Jānis Bērziņš", "windows-1257", "4ae26e69732042e7727a69f2f0"],
  ["王伟", "gb18030", "cdf5ceb0"],
  ["陳志明", "big5", "b3afa7d3a9fa"],
  ["สมชาย ใจดี", "windows-874", "cac1aad2c220e3a8b4d5"],
  ["Иван Петров", "koi8-u", "e9d7c1ce20f0c5d4d2cfd7"],
  ["Иван Петров", "ibm866", "88a2a0ad208fa5e2e0aea2"],
  ["Zoé Müller", "macintosh", "5a6f8e204d9f6c6c6572"],
  ["Đăng Hương", "windows-1258", "d0e36e672048fdf56e67"],
])("offers the name %s in the older encoding %s, which looks like another one", (name, _encoding, hex) => {
  expect(decodingsOf(listWith(hex)).map(({ sample }) => sample)).toContain(name);
});
