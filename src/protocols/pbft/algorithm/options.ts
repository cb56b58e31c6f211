/** The options of PBFT. */
import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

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
