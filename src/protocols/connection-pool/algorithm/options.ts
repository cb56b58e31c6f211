import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

/** The figure has a row for each socket. */
const MAX_SOCKETS = 16;

export const options = defineOptions({
  pool: {
    kind: 'integer',
    title: 'Pool size',
    hint: 'How many idle connections the client keeps open. 0: it closes each connection after one request.',
    fallback: 0,
    min: 0,
    max: MAX_SOCKETS,
  },
  sockets: {
    kind: 'integer',
    title: 'Sockets',
    hint: 'How many sockets the client can have, including those in TIME-WAIT.',
    fallback: 8,
    min: 1,
    max: MAX_SOCKETS,
  },
  interval: {
    title: 'Request interval',
    hint: 'Time between two requests.',
    fallback: 100 * MS,
    dial: { from: 20 * MS, to: 400 * MS, step: 20 * MS },
  },
  msl: {
    title: 'Segment lifetime',
    hint: 'Maximum segment lifetime (MSL). TIME-WAIT lasts twice as long.',
    fallback: 1000 * MS,
    max: 120_000 * MS,
  },
  timeout: { title: 'Timeout', hint: 'How long the client waits for each answer of the server.', fallback: 250 * MS },
});

export type PoolInput = ProcessInput<OptionsOf<typeof options>>;
