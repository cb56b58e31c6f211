/** The actions and settings beside the figures of leases and of fencing tokens. */
import type { Controls } from '../toolkit.ts';

export const leaseControls = (): Controls => ({
  actions: [
    { fault: 'crash holder', title: 'Crash the holder' },
    // Between its read and its write, since a holder that is paused at another moment writes nothing late.
    { fault: 'when "receive Value" pause it for=2s', title: 'Pause the holder for 2 s' },
  ],
  settings: [
    { option: 'ttl' },
    { flaw: 'never-expire', title: 'Leases expire' },
    { flaw: 'no-check-at-store', title: 'Check at the resource' },
  ],
});

export const fencingControls = (): Controls => ({
  actions: [
    { fault: 'pause holder for=2s', title: 'Pause the holder for 2 s' },
    { fault: 'delay first Write by=2s', title: 'Delay a write' },
  ],
  settings: [{ option: 'ttl' }, { flaw: 'no-check-at-store', title: 'Check the tokens' }],
});
