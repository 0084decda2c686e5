import { registerEnumType } from "type-graphql";

export enum RehearsalState {
  RUNNING = "RUNNING",
  FINISHED = "FINISHED",
  STOPPED = "STOPPED",
  FAILED = "FAILED",
}
registerEnumType(RehearsalState, {
  name: "RehearsalState",
  description: "The state of a simulated conference.",
  valuesConfig: {
    RUNNING: { description: "The simulation is running." },
    FINISHED: { description: "The simulation reached its end." },
    STOPPED: { description: "A person stopped the simulation, or the server was stopped." },
    FAILED: { description: "The simulation failed. The field `message` has the reason." },
  },
});
