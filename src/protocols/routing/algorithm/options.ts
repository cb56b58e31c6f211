/** Times are µs, and far shorter than RIP's 30 s and 180 s. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { parseLinks } from './graph.ts';

export const MAX_INFINITY = 64;

export const options = defineOptions({
  links: {
    kind: 'text',
    title: 'Links',
    hint: 'The graph: a list of line, ring, mesh and single links, such as line,S2-S4.',
    fallback: 'ring',
    parse: parseLinks,
    isList: true,
  },
  mode: {
    title: 'Updates',
    hint: 'A router announces its distance, or its whole path as in BGP. With split-horizon, it announces ∞ to its next hop: split horizon with poisoned reverse.',
    fallback: 'distance',
    choices: ['distance', 'split-horizon', 'path'],
  },
  infinity: {
    kind: 'integer',
    title: 'Infinity',
    hint: 'The number of hops that counts as unreachable.',
    fallback: 16,
    min: 2,
    max: MAX_INFINITY,
    dial: { from: 4, to: 32, step: 1 },
  },
  interval: {
    title: 'Update interval',
    hint: 'The time between two updates of a router.',
    fallback: [150 * MS, 250 * MS],
    perProcess: true,
  },
  timeout: {
    title: 'Timeout',
    hint: 'How long a router keeps the route of a silent neighbor.',
    fallback: 550 * MS,
    perProcess: true,
  },
  packetInterval: {
    title: 'Packet interval',
    hint: 'The time between two packets from the farthest router to the first one.',
    fallback: 400 * MS,
  },
  ttl: {
    kind: 'integer',
    title: 'Time to live',
    hint: 'The number of links that a packet may cross.',
    fallback: 8,
    min: 1,
    max: 16,
  },
});

export type RouterInput = ProcessInput<OptionsOf<typeof options>>;
