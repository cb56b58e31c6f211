// What plain `npm test` takes of the whole suite. The choice is fixed, so that a failure repeats.
import { readFileSync } from 'node:fs';
import { filesLike, unitTests } from './touched-tests.mjs';

/** The laws run on these: statecharts and logs, phases, clocks, and a client with a store. */
const SAMPLE_PROTOCOLS = ['raft', 'two-phase-commit', 'vector', 'cache'];

/** Of these slow folders of `tests`, only the named files and subfolders run. All other folders run whole. */
export const SAMPLED = {
  analysis: ['programs/workloads', 'verify/verdicts'],
  app: ['base', 'document/saving', 'player/popover', 'player/strip', 'tools/share'],
  'core/check': ['check-history', 'monitor', 'sessions', 'sets-and-counters'],
  'core/model': ['operations', 'payload', 'scan', 'trace'],
  'core/scenario': ['text/text', 'text/malformed-text', 'json/malformed-json'],
  'core/sim': [
    'clock',
    'define',
    'event-queue',
    'lifecycle',
    'links',
    'randomness',
    'staging',
    'statechart',
    'ties',
    'world-at',
  ],
  draw: ['diagram', 'statechart', 'timeline/segments'],
  interop: ['file-kind', 'file-text', 'histories', 'logs/shiviz-log', 'sequences/read-sequences'],
  laws: ['causes', 'claims', 'figures', 'kernel', 'options', 'perfetto', 'promises', 'topics', 'world'],
  manual: ['formats', 'names', 'pages'],
  media: ['film'],
  node: ['cli/simulate'],
  protocols: SAMPLE_PROTOCOLS.map((id) => `${id}/gallery`),
  sandbox: ['algorithms'],
  store: ['edits', 'playback', 'session', 'session-edits', 'session-undo'],
  story: ['moments/moments', 'outcome'],
  strings: ['strings'],
  teach: ['course/course', 'grade/class-list', 'lesson/parse-lesson', 'practice/answers'],
};

/** The tag of the journeys in the sample. */
const MAIN_JOURNEYS = '@main';

/** Playwright's arguments. They name the files, because it would otherwise compile all to look for the tag. */
export function mainJourneys() {
  const files = filesLike('tests/e2e/**/*.spec.ts').filter((file) =>
    readFileSync(file, 'utf8').includes(MAIN_JOURNEYS),
  );
  return ['--grep', MAIN_JOURNEYS, ...files];
}

export function sample() {
  return { tests: unitTests().filter(isInSample), protocols: SAMPLE_PROTOCOLS };
}

function isInSample(file) {
  const folder = Object.keys(SAMPLED).find((name) => isAt(file, name));
  return folder === undefined || SAMPLED[folder].some((name) => isAt(file, `${folder}/${name}`));
}

/** `path`: a folder of `tests`, or a file without its ending. */
export function isAt(file, path) {
  return file.startsWith(`tests/${path}/`) || file.startsWith(`tests/${path}.test.`);
}

export const LEFT_OUT = [
  'Left to `npm test -- --ci`:',
  `  most tests in ${Object.keys(SAMPLED).join(', ')}`,
  `  the laws and the released homework of protocols other than ${SAMPLE_PROTOCOLS.join(', ')}`,
  `  the journeys without the tag ${MAIN_JOURNEYS}, those of test:engines, the single file and the installed package`,
].join('\n');

export const LEFT_OUT_OF_CI = [
  'Left to `npm test -- --all`, which runs weekly (docs/dev/laws.md):',
  '  the laws about the lab and the short questions of practice, on protocols outside LAB_SAMPLE',
  '  most random cases of a few slow tests, and some sizes and the dark theme of many journeys',
].join('\n');
