/** The actions and settings beside the figures of TCP's four topics. */
import type { ControlAction, Controls, Scenario } from '../toolkit.ts';

const LOSE_SEGMENT: ControlAction = { title: 'Lose a segment', fault: 'drop first Data' };
const LOSE_ALL: ControlAction = { title: 'Lose all data for 0.5 s', fault: 'drop Data for=500ms' };

export const reliabilityControls = (): Controls => ({
  actions: [LOSE_SEGMENT, { title: 'Lose an ACK', fault: 'drop first ACK' }, LOSE_ALL],
  settings: [
    { network: 'loss', range: { from: 0, to: 25, step: 5 } },
    { network: 'duplicate', range: { from: 0, to: 25, step: 5 } },
    { flaw: 'no-retransmission', title: 'Retransmit on timeout' },
  ],
});

export const connectionControls = ({ processes: [client] }: Scenario): Controls => ({
  actions: [
    { title: 'Lose a SYN', fault: 'drop first SYN' },
    { title: 'Lose a FIN', fault: 'drop first FIN' },
    { title: 'Lose the last ACK', fault: `when "receive FIN on ${client}" drop first ACK from it` },
  ],
  settings: [
    { network: 'delay', range: { from: 10_000, to: 100_000, step: 10_000 } },
    { option: 'msl', range: { from: 50_000, to: 500_000, step: 50_000 } },
    { flaw: 'no-time-wait', title: 'TIME-WAIT' },
  ],
});

export const flowControls = (): Controls => ({
  actions: [
    { title: 'Stop reading for 1 s', fault: 'when "step deliver" snooze it for=1s' },
    { title: 'Lose a window update', fault: 'when "send ACK window=0" drop first ACK window>0' },
  ],
  settings: [
    { option: 'buffer', range: { from: 10, to: 200, step: 10 } },
    { option: 'readEvery', range: { from: 0, to: 300_000, step: 10_000 } },
    { flaw: 'ignore-the-window', title: 'Obey the window' },
  ],
});

export const congestionControls = (): Controls => ({
  actions: [LOSE_SEGMENT, LOSE_ALL],
  settings: [
    { option: 'bandwidth', title: 'Bandwidth', labels: { 0: '0 (no limit)' } },
    { option: 'queue', range: { from: 21_000, to: 81_000, step: 10_000 } },
    { network: 'loss', range: { from: 0, to: 10, step: 1 } },
  ],
});
