import type { NetworkInterfaceInfo } from "node:os";
import { resolve } from "node:path";
import { afterEach, describe, expect, it, jest } from "@jest/globals";
import { type Config, readConfig } from "../../src/config.js";
import { watchAddress } from "../../src/server/meeting/announce.js";
import { chooseAddress, type Interfaces } from "../../src/server/meeting/choose-address.js";
import { MeetingNetwork } from "../../src/server/meeting/network.js";

type Variables = Record<string, string>;

const WITH_TLS = { MEETING_CERTIFICATE: "certificate.pem", MEETING_KEY: "key.pem" };

const configOf = (variables: Variables = {}): Config => readConfig({ MEETING: "on", ...variables });
const at = (address: string, more: object = {}): NetworkInterfaceInfo[] => [
  { address, family: "IPv4", netmask: "255.255.255.0", mac: "02:00:00:00:00:01", internal: false, cidr: null, ...more },
];
const WIFI = { lo: at("127.0.0.1", { internal: true }), docker0: at("172.17.0.1"), wlan0: at("192.168.1.20") };
const networkOf = (variables: Variables, interfaces: Interfaces = WIFI, kernel = "6.1.0"): MeetingNetwork =>
  new MeetingNetwork(configOf(variables), () => interfaces, kernel);

describe("the settings of a meeting", () => {
  it("serve the network from a folder of their own, without the tools of developers", () => {
    const tools = { metrics: false, playground: false, introspection: false };
    expect(configOf()).toMatchObject({ host: "0.0.0.0", port: 4400, dataDir: resolve(".meeting"), ...tools });
    const asked = configOf({ METRICS: "on", PLAYGROUND: "on", INTROSPECTION: "on" });
    expect(asked).toMatchObject({ metrics: true, playground: true, introspection: true });
  });

  it("can name an installed PostgreSQL, which no other server uses", () => {
    const MEETING_DATABASE_URL = "postgres://127.0.0.1/meeting";
    expect(configOf({ MEETING_DATABASE_URL })).toMatchObject({
      databaseUrl: MEETING_DATABASE_URL,
      transport: "postgres",
    });
    expect(readConfig({ MEETING_DATABASE_URL })).toMatchObject({ databaseUrl: null, transport: "process" });
    expect(() => configOf({ MEETING_DATABASE_URL: "meeting" })).toThrow("MEETING_DATABASE_URL: must be a URL");
  });

  it("do not change npm start", () => {
    expect(readConfig(WITH_TLS)).toMatchObject({ host: "127.0.0.1", port: 4000, meeting: null });
  });

  it.each<[Variables, string]>([
    [{}, "self-signed"],
    [{ HOST: "127.0.0.1" }, "self-signed"],
    [{ PUBLIC_URL: "https://hall.test", HOST: "127.0.0.1" }, "proxy"],
    [WITH_TLS, "certificate"],
    [{ MEETING_UNENCRYPTED: "on", PUBLIC_URL: "https://hall.test" }, "none"],
    [{ MEETING: "off" }, "proxy"],
    [{ MEETING: "off", HOST: "0.0.0.0" }, "none"],
    [{ MEETING: "off", HOST: "0.0.0.0", TRUST_PROXY: "on" }, "proxy"],
    [{ MEETING: "off", HOST: "0.0.0.0", PUBLIC_URL: "https://hall.test" }, "proxy"],
  ])("know what encrypts requests with %j", (variables, encryption) => {
    expect(configOf(variables).encryption).toBe(encryption);
  });

  it.each<[Variables, string]>([
    [{ PUBLIC_URL: "http://192.168.1.20:4400" }, "PUBLIC_URL: must be an https URL"],
    [{ DATABASE_URL: "postgres://db.test/rotunda" }, "DATABASE_URL: must not be set"],
    [{ NODE_ENV: "production" }, "NODE_ENV: must not be production"],
    [{ DATA_DIR: "./.data/" }, "DATA_DIR: is the folder of the demo"],
    [{ DEMO: "on", HOST: "127.0.0.1" }, "DEMO: must not be on"],
    [{ MEETING_CERTIFICATE: "a.pem" }, "with --key"],
    [{ MEETING_KEY: "a.pem" }, "with --certificate"],
    [{ MEETING_ADDRESS: "a.test", PUBLIC_URL: "https://b.test" }, "cannot be set together"],
    [{ MEETING_CERTIFICATE: "a", MEETING_KEY: "b", PUBLIC_URL: "http://localhost" }, "a meeting is encrypted"],
    [{ PUBLIC_URL: "http://localhost:8080", HOST: "127.0.0.1" }, "a meeting is encrypted"],
    [{ PUBLIC_URL: "https://hall.test" }, "HOST: must be 127.0.0.1 with PUBLIC_URL"],
    [{ ...WITH_TLS, MEETING_UNENCRYPTED: "on" }, "leave out --unencrypted or --certificate"],
  ])("refuse %j", (variables, message) => {
    expect(() => configOf(variables)).toThrow(message);
  });

  it.each(["http://a.test", "a.test:80", "a.test/x", "a b", "192.168.1", "192.168.1.300", "0.0.0.0", "*.a.test"])(
    "refuse the address %s",
    (MEETING_ADDRESS) => expect(() => configOf({ MEETING_ADDRESS })).toThrow("must be a host name or an IPv4 address"),
  );
});

describe("the choice of the address", () => {
  const virtual = {
    docker0: at("172.17.0.1"),
    "br-5f2a": at("172.18.0.1"),
    vboxnet0: at("192.168.56.1"),
    utun4: at("10.8.0.2"),
    office: at("10.9.0.2", { mac: "00:00:00:00:00:00" }),
    mesh: at("10.7.0.2", { netmask: "255.255.255.255" }),
    "vEthernet (WSL (Hyper-V firewall))": at("172.29.0.1"),
    "vEthernet (Default Switch)": at("172.30.0.1"),
    "VMware Network Adapter VMnet8": at("192.168.80.1"),
    "Ethernet 2": at("192.168.56.1", { mac: "0a:00:27:00:00:0c" }),
    en5: at("169.254.3.4"),
    en6: at("fd00::1", { family: "IPv6" }),
    lo: at("127.0.0.1", { internal: true }),
  };

  it.each<[string, Interfaces, string | undefined]>([
    ["nothing that phones cannot reach", virtual, undefined],
    ["a cable before them", { ...virtual, eth0: at("192.0.2.7") }, "eth0"],
    ["Wi-Fi before a cable", { eth0: at("10.0.0.5"), wlp3s0: at("192.168.1.20") }, "wlp3s0"],
    ["the Wi-Fi of a Mac", { en7: at("10.0.0.5"), en0: at("172.20.10.2") }, "en0"],
    ["the Wi-Fi of Windows", { ...virtual, Ethernet: at("10.0.0.5"), "Wi-Fi 2": at("192.168.1.20") }, "Wi-Fi 2"],
    ["the Wi-Fi of a German Windows", { Ethernet: at("10.0.0.5"), WLAN: at("192.168.1.20") }, "WLAN"],
    ["a switch of Hyper-V last", { "vEthernet (Wi-Fi)": at("172.21.0.1"), Ethernet: at("10.0.0.5") }, "Ethernet"],
    ["a switch that has taken over", { ...virtual, "vEthernet (Hall)": at("10.0.0.5") }, "vEthernet (Hall)"],
    ["a private address first", { eth0: at("192.0.2.7"), eth1: at("10.0.0.5") }, "eth1"],
    ["a bridge last", { bridge100: at("192.168.64.1"), en7: at("10.0.0.5") }, "en7"],
  ])("takes %s", (_name, interfaces, name) => {
    expect(chooseAddress(interfaces).chosen?.name).toBe(name);
  });
});

describe("the addresses of a meeting", () => {
  afterEach(() => void jest.useRealTimers());

  it.each<[Variables, string | null, string, string]>([
    [{}, "http://192.168.1.20:4400", "http://127.0.0.1:4400", "wlan0. Phones must"],
    [{ HOST: "::", PORT: "80" }, "http://192.168.1.20", "http://127.0.0.1", "also has 172.17.0.1 (docker0)"],
    [{ HOST: "172.17.0.1" }, "http://172.17.0.1:4400", "http://172.17.0.1:4400", "comes from HOST"],
    [{ HOST: "::1" }, null, "http://[::1]:4400", "start again without HOST"],
    [{ MEETING_ADDRESS: "Laptop.test" }, "http://laptop.test:4400", "http://127.0.0.1:4400", "comes from --address"],
    [{ MEETING_ADDRESS: "10.1.1.1" }, "http://10.1.1.1:4400", "http://127.0.0.1:4400", "not an address of this laptop"],
    [{ MEETING_ADDRESS: "localhost" }, "http://localhost:4400", "http://127.0.0.1:4400", "Phones cannot reach it"],
    [{ PUBLIC_URL: "https://a.test", HOST: "127.0.0.1" }, "https://a.test", "https://a.test", "comes from PUBLIC_URL"],
  ])("follow %j", (variables, forPhones, own, advice) => {
    const network = networkOf(variables);
    expect([network.publicOrigin(), network.ownOrigin()]).toEqual([forPhones, own]);
    expect(network.reach().advice.join(" ")).toContain(advice);
  });

  it("come with a warning under WSL 2, unless the facilitator has named one", () => {
    const kernel = "5.15.153.1-microsoft-standard-WSL2";
    const { isDoubtful, advice } = networkOf({}, { eth0: at("172.29.3.4") }, kernel).reach();
    expect([isDoubtful, advice[0]]).toEqual([true, expect.stringContaining("an address of WSL")]);
    expect(networkOf({ MEETING_ADDRESS: "laptop.test" }, WIFI, kernel).reach().isDoubtful).toBe(false);
  });

  it("stay while the system cannot list its interfaces", () => {
    const interfaces = jest.fn<() => Interfaces>(() => {
      throw new Error("EMFILE");
    });
    const network = new MeetingNetwork(configOf(), interfaces.mockReturnValueOnce(WIFI));
    expect([network.publicOrigin(), network.publicOrigin()]).toEqual(Array(2).fill("http://192.168.1.20:4400"));
  });

  it("follow the laptop into another Wi-Fi, and the terminal says so once", () => {
    jest.useFakeTimers();
    const interfaces: Interfaces = { docker0: at("172.17.0.1") };
    const network = networkOf({ PORT: "0" }, interfaces);
    network.port = 41_000;
    const said: string[] = [];
    watchAddress(network, (text) => said.push(text));
    expect(network.publicOrigin()).toBeNull();
    expect(network.reach().advice.join(" ")).toMatch(/Connect it to the Wi-Fi.*--address.*172\.17\.0\.1/);
    for (const address of ["192.168.1.20", "10.0.0.5"]) {
      interfaces["wlan0"] = at(address);
      expect(network.publicOrigin()).toBe(`http://${address}:41000`);
      jest.advanceTimersByTime(10_000);
    }
    expect(said).toEqual([
      expect.stringContaining("//192.168.1.20:41000"),
      expect.stringContaining("//10.0.0.5:41000"),
    ]);
  });
});
