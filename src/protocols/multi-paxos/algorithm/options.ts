/** The options of Multi-Paxos. Timeouts have the names and defaults of Raft's, so that runs compare. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const SOURCE = 'Lamport, Paxos Made Simple, 2001';
export const SESSIONS_SOURCE = 'van Renesse, Altinbuken, Paxos Made Moderately Complex, 2015';

export const options = defineOptions({
  electionTimeout: {
    title: 'Election timeout',
    hint: 'How long a server waits for a leader before it starts phase 1 itself. Drawn from this range for each round.',
    perProcess: true,
    fallback: [150 * MS, 300 * MS],
  },
  heartbeat: {
    title: 'Heartbeat',
    hint: 'How often the leader sends a heartbeat and repeats the Accept messages that got no answer.',
    perProcess: true,
    fallback: 50 * MS,
  },
  ...CLIENT_OPTIONS,
});

export type Input = ProcessInput<OptionsOf<typeof options>>;
