/** The knobs of state machine replication, and whatever a replica is started with. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  catchUp: {
    title: 'Catch-up interval',
    hint: 'How often a replica asks the sequencer for log entries that it has missed.',
    perProcess: true,
    fallback: 250 * MS,
  },
  ...CLIENT_OPTIONS,
  requestTimeout: { ...CLIENT_OPTIONS.requestTimeout, fallback: 200 * MS },
});

export type ReplicaInput = ProcessInput<OptionsOf<typeof options>>;
