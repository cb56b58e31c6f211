/** The actions and settings beside the figure of Spanner. */
import type { Controls } from '../toolkit.ts';

const TRANSFER = { title: 'Transfer $30', request: 'transfer from=Alice amount=30' };

export const controls = (): Controls => ({
  actions: [
    TRANSFER,
    { title: 'Audit', request: 'audit' },
    { title: 'Crash the coordinator', fault: 'when "step decide" crash it after=1ms', starts: TRANSFER },
  ],
  settings: [{ option: 'epsilon' }, { flaw: 'read-newest', title: 'Read at a timestamp' }],
});
