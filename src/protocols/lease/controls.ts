/** The actions and settings beside the figures of leases and of fencing tokens. */
import type { Controls } from '../../core/sim/define.ts';

export const fencingControls = (): Controls => ({
  actions: [
    { fault: 'pause holder for=2s', title: 'Pause the holder 2 s' },
    { fault: 'delay first Write by=2s', title: 'Delay a write' },
  ],
  settings: [{ option: 'ttl' }, { flaw: 'no-check-at-store', title: 'Check the tokens' }],
});
