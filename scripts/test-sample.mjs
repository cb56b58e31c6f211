// What plain `npm test` takes of the whole suite. The choice is fixed, so that a failure repeats.
import { unitTests } from './touched-tests.mjs';

/** The laws run on these: statecharts and logs, phases, clocks, and a client with a store. */
const SAMPLE_PROTOCOLS = ['raft', 'two-phase-commit', 'vector', 'cache'];

/** Of these slow folders of `tests`, only the named files and subfolders run. All other folders run whole. */
export const SAMPLED = {
  analysis: ['explore/aimed', 'programs/workloads', 'verify/verdicts'],
  'core/scenario': ['text/text', 'text/malformed-text', 'json/malformed-json'],
  draw: ['diagram', 'scene/picture', 'statechart', 'timeline/segments'],
  laws: [
    'by-hand',
    'causes',
    'claims',
    'diagram',
    'figures',
    'kernel',
    'lessons',
    'options',
    'places',
    'promises',
    'static-pages',
    'topics',
    'world',
  ],
  manual: ['formats', 'names', 'pages'],
  media: ['film'],
  node: ['cli/main', 'cli/simulate'],
  protocols: [...SAMPLE_PROTOCOLS.map((id) => `${id}/gallery`), 'ready-plots'],
  sandbox: ['algorithms'],
  story: ['moments/moments', 'outcome', 'view'],
  teach: ['course/course', 'grade/class-list', 'lesson/parse-lesson', 'practice/answers', 'practice/exam'],
};

/** The tag of the journeys in the sample. */
export const MAIN_JOURNEYS = '@main';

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
  'Left to `npm test -- --all`, which CI runs:',
  `  most tests in ${Object.keys(SAMPLED).join(', ')}`,
  `  the laws and the released homework of protocols other than ${SAMPLE_PROTOCOLS.join(', ')}`,
  `  the journeys without the tag ${MAIN_JOURNEYS}, those of test:engines, the single file and the installed package`,
].join('\n');
