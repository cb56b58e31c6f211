/** The text of a topic's page: lines of `field: value` (docs/dev/runs-and-topics.md). */
import { StrictFields } from '../core/base/fields.ts';
import { fail, ok, okUnless, type Result } from '../core/base/result.ts';
import { MAP_FAULTS, type MapFault } from '../story/map/map-figure.ts';

export interface TopicFile {
  /** A few words for the overview. */
  readonly short: string;
  /** Two sentences. */
  readonly idea: string;
  /** The path of the run that plays on the page; undefined: the first. */
  readonly scene: string | undefined;
  /** Another topic's blank sheet that serves this one, as PROTOCOL/PATH. */
  readonly sheet: string | undefined;
  /** Ids of the topics to know first. */
  readonly before: readonly string[];
  readonly usedIn: string | undefined;
  readonly read: readonly string[];
  /** How the model differs from the real system, a sentence each. */
  readonly differs: readonly string[];
  readonly wrong: readonly Pitfall[];
  readonly maps: readonly TopicMap[];
  /** Ids of the lab's exercises. */
  readonly exercises: readonly string[];
  /** Ids of algorithms in JavaScript to start from. */
  readonly templates: readonly string[];
  readonly example: Example | undefined;
}

/** The section "Enter your own example". */
interface Example {
  /** A few sentences, with code in backticks. */
  readonly text: string;
  readonly scenario: string;
}

/** Something that can go wrong, and the run of the topic that shows it. */
export interface Pitfall {
  readonly path: string;
  readonly text: string;
}

/** A fault map that teaches something. For a contrast, its run may be another topic's. */
export interface TopicMap {
  readonly protocol: string;
  readonly path: string;
  readonly fault: MapFault;
}

export const EMPTY_TOPIC: TopicFile = {
  short: '',
  idea: '',
  scene: undefined,
  sheet: undefined,
  before: [],
  usedIn: undefined,
  read: [],
  differs: [],
  wrong: [],
  maps: [],
  exercises: [],
  templates: [],
  example: undefined,
};

const REPEATED = ['read', 'differs', 'wrong', 'map', 'scenario'] as const;
const KEYS = [
  'short',
  'idea',
  'scene',
  'sheet',
  'before',
  'used in',
  'exercises',
  'templates',
  'example',
  ...REPEATED,
] as const;
type Key = (typeof KEYS)[number];

export function parseTopic(text: string): Result<TopicFile> {
  const file = new StrictFields(text, { keys: KEYS, repeated: REPEATED });
  const values = (key: Key) => file.all(key).map(({ value }) => value);
  const ids = (key: Key) => file.optional(key)?.value.split(/[\s,]+/) ?? [];
  const hasExample = (file.optional('example') ?? file.optional('scenario')) !== undefined;
  if (hasExample) file.required('scenario');
  const topic: TopicFile = {
    short: file.required('short').value,
    idea: file.required('idea').value,
    scene: file.optional('scene')?.value,
    sheet: file.optional('sheet')?.value,
    before: ids('before'),
    usedIn: file.optional('used in')?.value,
    read: values('read'),
    differs: values('differs'),
    wrong: file.all('wrong').flatMap((field) => file.read(field, readPitfall) ?? []),
    maps: file.all('map').flatMap((field) => file.read(field, readMap) ?? []),
    exercises: ids('exercises'),
    templates: ids('templates'),
    example: hasExample ? { text: file.required('example').value, scenario: values('scenario').join('\n') } : undefined,
  };
  return okUnless(file.problems, topic);
}

function readPitfall(value: string): Result<Pitfall, string> {
  const [, path, text] = /^([\w-]+)\s*\|\s*(.+)$/.exec(value) ?? [];
  return path === undefined || text === undefined ? fail('write wrong: PATH | what goes wrong') : ok({ path, text });
}

function readMap(value: string): Result<TopicMap, string> {
  const [, protocol, path, name] = /^([\w-]+)\/([\w-]+)\s+(\w+)$/.exec(value) ?? [];
  const fault = MAP_FAULTS.find((one) => one === name);
  return protocol && path && fault
    ? ok({ protocol, path, fault })
    : fail(`write map: PROTOCOL/PATH ${MAP_FAULTS.join('|')}`);
}
