// What plain `npm test` takes of the whole suite. The choice is fixed, so that a failure repeats.
import { unitTests } from './touched-tests.mjs';

/** The laws run on these: statecharts and logs, phases, clocks, and a client with a store. */
const SAMPLE_PROTOCOLS = ['raft', 'two-phase-commit', 'vector', 'cache'];

/** Files that search, compile or start many programs. Quicker tests of the same code stay in the sample. */
const SLOW_FILES = [
  'analysis/explore/breaking',
  'analysis/programs/build-go',
  'analysis/programs/go-challenges',
  'analysis/programs/hard-run',
  'analysis/verify/protocols',
  'draw/scene/layouts',
  'manual/scripts',
  'node/cli/draw',
  'story/map/fault-map',
  'teach/grade/ladder',
].map((name) => `tests/${name}.test.ts`);

/** The tag of the journeys in the sample. */
export const MAIN_JOURNEYS = '@main';

export function sample() {
  return { tests: unitTests().filter((file) => !SLOW_FILES.includes(file)), protocols: SAMPLE_PROTOCOLS };
}

export const LEFT_OUT = [
  'Left to `npm test -- --all`, which CI runs:',
  `  the laws and the released homework of protocols other than ${SAMPLE_PROTOCOLS.join(', ')}`,
  '  most random programs in the laws of verify',
  `  the journeys without the tag ${MAIN_JOURNEYS}, those of test:engines, the single file and the installed package`,
  ...SLOW_FILES.map((file) => `  ${file}`),
].join('\n');
