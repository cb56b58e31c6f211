/** The options and flaws of PBFT. */
import {
  CLIENT_OPTIONS,
  defineFlaws,
  defineOptions,
  MS,
  type OptionsOf,
  type ProcessInput,
} from '../../../core/sim/define.ts';

export const SOURCE = 'Castro, Liskov 1999';

export const options = defineOptions({
  viewTimeout: {
    title: 'View timeout',
    hint: 'How long a backup waits for a request to be executed before it asks for the next view. The primary waits twice as long. It doubles with each new view that executes nothing.',
    perProcess: true,
    fallback: 150 * MS,
  },
  checkpointEvery: {
    kind: 'integer',
    title: 'Checkpoint interval',
    hint: 'Requests between two checkpoints. A view change starts from the last stable one, and a replica that is behind fetches it. The log is not discarded, and there is no high water mark.',
    fallback: 10,
    min: 1,
    max: 100,
  },
  ...CLIENT_OPTIONS,
});

export type Input = ProcessInput<OptionsOf<typeof options>>;

export const flaws = defineFlaws([
  {
    id: 'no-commit-phase',
    title: 'No commit phase',
    rule: 'A replica executes a request only when a quorum has reported that it is prepared.',
    source: `${SOURCE}, §4.2`,
    breaks: ['agreement', 'linearizable'],
  },
  {
    id: 'small-quorums',
    title: 'Quorums of f + 1',
    rule: 'A quorum is 2f + 1 of 3f + 1 replicas, so that any two quorums share a loyal replica.',
    source: `${SOURCE}, §4.2`,
    breaks: ['agreement', 'linearizable'],
  },
  {
    id: 'first-reply',
    title: 'Trust the first reply',
    rule: 'A client waits for f + 1 equal replies from different replicas.',
    source: `${SOURCE}, §4.1`,
    breaks: ['linearizable'],
  },
]);
