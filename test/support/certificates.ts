import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface TestCertificate {
  readonly certificateFile: string;
  readonly keyFile: string;
  readonly cert: string;
  readonly key: string;
}

/** Writes a self-signed certificate that is valid for two days below `parent`. `names`: DNS:a.test,IP:127.0.0.1 */
export function makeCertificate(parent: string, names: string): TestCertificate {
  const folder = mkdtempSync(join(parent, "certificate-"));
  const [certificateFile, keyFile] = [join(folder, "certificate.pem"), join(folder, "key.pem")];
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=common.test";
  const files = ["-keyout", keyFile, "-out", certificateFile];
  execFileSync("openssl", [...request.split(" "), "-addext", `subjectAltName=${names}`, ...files], { stdio: "ignore" });
  return { certificateFile, keyFile, cert: readFileSync(certificateFile, "utf8"), key: readFileSync(keyFile, "utf8") };
}
