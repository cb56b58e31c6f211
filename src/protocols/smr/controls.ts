/** The actions and settings beside the figure of state machine replication. */

import { pressedNode } from '../common/pressed-process.ts';
import type { Controls, Press } from '../toolkit.ts';
import * as strings from './strings.ts';

/** Capitals stand out among the letters that the runs append. */
const LETTERS = 'XYZUVW';

export const controls = (): Controls => ({
  actions: [
    { request: append, title: strings.append },
    { fault: 'drop first Reply', title: strings.loseAReply, starts: { request: append } },
    { fault: crash, title: strings.crashAReplica },
  ],
  settings: [
    { flaw: 'operation-reads-local-clock', title: strings.deterministic },
    { flaw: 'apply-as-they-come', title: strings.applyInOrder },
    { flaw: 'skip-duplicate-check', title: strings.skipDuplicates },
  ],
});

function append({ scenario: { workload } }: Press): string {
  const letter = [...LETTERS].find((one) => !workload.some(({ value }) => value === one)) ?? 'X';
  return `append ${workload[0]?.key ?? 'x'}=${letter}`;
}

/** The sequencer is the first replica, and is spared unless it is selected. */
function crash(press: Press): string {
  return `crash ${pressedNode(press)}`;
}
