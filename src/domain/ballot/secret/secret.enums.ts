import { registerEnumType } from "type-graphql";

export enum SealState {
  SEALED = "SEALED",
  FAULTY = "FAULTY",
  DESTROYED = "DESTROYED",
}
registerEnumType(SealState, {
  name: "SealState",
  description: "The state of the box of a secret ballot.",
  valuesConfig: {
    SEALED: { description: "The box accepts sealed papers. Nobody can open them before the close." },
    FAULTY: { description: "The ballot cannot be counted at present. The field `fault` says why." },
    DESTROYED: { description: "The ballot is over, and the papers and the key are destroyed." },
  },
});

export enum SecretBallotObstacle {
  NO_CERTIFICATE = "NO_CERTIFICATE",
  SERVER_SETTINGS = "SERVER_SETTINGS",
}
registerEnumType(SecretBallotObstacle, {
  name: "SecretBallotObstacle",
  description: "Why a server refuses to open secret ballots.",
  valuesConfig: {
    NO_CERTIFICATE: {
      description: "Neither a certificate that phones trust nor a proxy protects the votes on their way.",
    },
    SERVER_SETTINGS: {
      description: "Its keys or its database cannot keep votes safe. The operator's command `doctor` names the cause.",
    },
  },
});
