import Sequencer from "@jest/test-sequencer";

const SLOW =
  /\/(first-start|web\/quotas|npm-package|released-(databases|on-server)|upgrade|simulated-conference[\w-]*|stalled-readers|secret-ballots|chaos)\.test\.ts$/;

/** Without the times of an earlier run, Jest starts the largest files first. A slow, short file would then end alone. */
export default class SlowestFirst extends Sequencer {
  sort(tests) {
    return super.sort(tests).sort((a, b) => Number(SLOW.test(b.path)) - Number(SLOW.test(a.path)));
  }
}
