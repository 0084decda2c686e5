import { registerEnumType } from "type-graphql";

export enum JoinObstacle {
  COUNTRY_HAS_PEOPLE = "COUNTRY_HAS_PEOPLE",
  SEVERAL_REQUESTS = "SEVERAL_REQUESTS",
  BALLOT = "BALLOT",
  NO_DELEGATION = "NO_DELEGATION",
  NO_COUNTRY = "NO_COUNTRY",
}
registerEnumType(JoinObstacle, {
  name: "JoinObstacle",
  description: "Why a request cannot be admitted together with others.",
  valuesConfig: {
    COUNTRY_HAS_PEOPLE: {
      description: "The country has people already. Admit the request alone, with a `function` or a `participationId`.",
    },
    SEVERAL_REQUESTS: { description: "Somebody else asks for the same country. Admit one alone, with a `function`." },
    BALLOT: { description: "The country is new, and waits until the result of the plenary's ballot is declared." },
    NO_COUNTRY: {
      description:
        "It is that of an organisation or a translator. Admit it alone, with a `function`, `asTranslator` or a `participationId`.",
    },
    NO_DELEGATION: {
      description:
        "The country has no delegation, and joining adds none, or none whose credentials were decided before. Use `addDelegations` first.",
    },
  },
});

export enum DecisionMethod {
  CONSENSUS = "CONSENSUS",
  SIMPLE_MAJORITY = "SIMPLE_MAJORITY",
}
registerEnumType(DecisionMethod, {
  name: "DecisionMethod",
  description: "How a round table usually decides. The chair can choose another way for each ballot.",
  valuesConfig: {
    CONSENSUS: { description: "A text is adopted when nobody objects." },
    SIMPLE_MAJORITY: { description: "A text is adopted in a recorded vote with more for than against." },
  },
});
