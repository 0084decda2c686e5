import { expect, it } from "@jest/globals";
import { checkConfig, readConfig } from "../../src/config.js";
import { greetingName } from "../../src/extensions/mail/mail-settings.rules.js";

const VALID = {
  SMTP_URL: "smtp://rotunda:p%40ss@mail.example.org",
  SMTP_FROM: '"Rivers, Secretariat" <conference@example.org>',
  PUBLIC_URL: "https://rotunda.example.org/",
};

it("reads the settings of e-mail, which is off without SMTP_URL", () => {
  expect(readConfig({ ...VALID, SMTP_URL: "" }).mail).toBeNull();
  expect(readConfig(VALID).mail).toEqual({
    server: { host: "mail.example.org", port: 587, tls: "starttls", login: { user: "rotunda", pass: "p@ss" } },
    sender: { name: "Rivers, Secretariat", address: "conference@example.org" },
    oauth: null,
    replyTo: null,
    rate: null,
    origin: "https://rotunda.example.org",
  });
});

it.each([
  ["smtps://mail.example.org", 465, "implicit"],
  ["smtp://relay:25", 25, "starttls"],
  ["smtp://relay:25?tls=off", 25, "off"],
  ["smtp://[::1]:25", 25, "off"],
  ["smtp://localhost?tls=on", 587, "starttls"],
  ["smtp://relay?tls=on", 587, "starttls"],
])("connects to %s at port %d with TLS %s", (SMTP_URL, port, tls) => {
  expect(readConfig({ ...VALID, SMTP_URL }).mail?.server).toMatchObject({ port, tls });
});

it("takes the address of the web app from single sign-on", () => {
  const singleSignOn = {
    OIDC_ISSUER: "https://login.example.org",
    OIDC_CLIENT_ID: "rotunda",
    OIDC_CLIENT_SECRET: "secret",
    OIDC_REDIRECT_URI: "https://app.example.org/",
  };
  expect(readConfig({ ...VALID, ...singleSignOn, PUBLIC_URL: "" }).mail?.origin).toBe("https://app.example.org");
});

it.each([
  ["SMTP_URL", "mail.example.org:587"],
  ["SMTP_URL", "smtp://rotunda:hidden#1@mail.example.org"],
  ["SMTP_URL", "smtp://rotunda:hidden%@mail.example.org"],
  ["SMTP_URL", "smtp://rotunda:hidden@mail.example.org?debug=true"],
  ["SMTP_URL", "smtp://rotunda@mail.example.org"],
  ["SMTP_URL", "smtp://localhost?tls=on&debug=true"],
  ["SMTP_RATE", "0"],
  ["SMTP_RATE", "30/min"],
  ["SMTP_REPLY_TO", "Secretariat"],
  ["SMTP_OAUTH_TOKEN_URL", "http://login.example.org/token"],
  ["SMTP_FROM", ""],
  ["SMTP_FROM", "a@example.org, b@example.org"],
  ["PUBLIC_URL", ""],
  ["PUBLIC_URL", "http://rotunda.example.org"],
  ["PUBLIC_URL", "https://example.org/rotunda"],
])("refuses %s=%s, and quotes no password", (variable, value) => {
  const { problems } = checkConfig({ ...VALID, [variable]: value });
  expect(problems).toEqual([{ variable, message: expect.not.stringContaining("hidden") }]);
});

it("names what OAuth 2 still needs", () => {
  const { problems } = checkConfig({ ...VALID, SMTP_OAUTH_CLIENT_ID: "rotunda" });
  expect(problems.map(({ variable }) => variable)).toEqual([
    "SMTP_OAUTH_TOKEN_URL",
    "SMTP_OAUTH_CLIENT_SECRET",
    "SMTP_URL",
  ]);
});

it.each([
  ["https://rotunda.example.org:8443", "rotunda.example.org"],
  ["http://127.0.0.1:4000", "[127.0.0.1]"],
  ["http://[::1]", "[IPv6:::1]"],
])("greets for %s as %s", (origin, name) => {
  expect(greetingName(origin)).toBe(name);
});
