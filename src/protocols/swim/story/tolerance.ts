/** Indirect pings get around a broken link. */
import type { Tolerance } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  recoveries: ({ trace }) =>
    stepsIn('indirect-ack', trace).map(({ at, process, detail: { member } }) => ({
      at,
      process,
      without: [member],
      text: `${process} asks other nodes to ping ${member}, and gets the ack through one of them.`,
    })),
};
