/** The options of a connection; durations in µs. */
import { defineOptions, MS, type OptionsOf } from '../../toolkit.ts';

const MINUTE = 60_000 * MS;

/** From 0 to ten minutes, where nothing else is said; given in ms. */
function duration(title: string, hint: string, fallback: number, min = 0) {
  return { title, hint, fallback: fallback * MS, min: min * MS, max: 10 * MINUTE } as const;
}

function integer(title: string, hint: string, fallback: number, min: number, max: number) {
  return { kind: 'integer', title, hint, fallback, min, max } as const;
}

function size(...spec: Parameters<typeof integer>) {
  return { ...integer(...spec), unit: 'bytes' } as const;
}

const perProcess = true;

export const options = defineOptions({
  bytes: size('Bytes', 'Bytes that the opener sends on each connection.', 120, 0, 20_000),
  answer: size('Reply', 'Bytes that the other end sends on each connection.', 0, 0, 20_000),
  connections: {
    ...integer('Connections', 'How many connections the opener makes, one after the other.', 1, 0, 50),
    perProcess,
    usedBy: ({ processes, options }) => processes.filter((_, place) => place % 2 === 0 || options.opening === 'both'),
  },
  idle: duration('Idle time', 'How long the opener waits before each connection.', 10),
  opening: {
    title: 'Opening',
    hint: 'Who opens the connection: the first end of a pair while the other listens, or both at the same time.',
    fallback: 'first',
    choices: ['first', 'both'],
  },
  closing: {
    title: 'Closing',
    hint: 'Who closes first: the opener (in-turn), or each end as soon as it has sent everything.',
    fallback: 'in-turn',
    choices: ['in-turn', 'each'],
  },
  linger: duration('Time to close', 'How long an application waits before it closes, once it has nothing to do.', 5),
  mss: size('Segment size', 'Maximum segment size (MSS): bytes of data in one segment.', 10, 1, 1460),
  buffer: size('Receive buffer', 'Bytes that a receiver can hold until its application reads them.', 100, 1, 30_000),
  readEvery: {
    ...duration('Read interval', 'Time between two reads of the application. 0: it reads at once.', 0),
    perProcess,
  },
  readBytes: {
    ...size('Read size', 'Bytes that the application takes in one read.', 20, 1, 20_000),
    perProcess,
    needs: { option: 'readEvery', values: 'positive' },
  },
  initialWindow: {
    ...integer('Initial window', 'Segments that may be in flight before the first acknowledgement.', 2, 1, 10),
    perProcess,
  },
  ssthresh: {
    ...size(
      'Slow start threshold',
      'Slow start ends when the congestion window has this many bytes. A loss lowers it.',
      60_000,
      1,
      60_000,
    ),
    perProcess,
  },
  bandwidth: {
    ...integer('Bandwidth', 'Bytes per second that the narrowest link carries. 0: no limit.', 0, 0, 1_000_000),
    unit: 'bytes/s',
  },
  queue: {
    ...duration(
      'Queue',
      'Longest wait in the queue of the narrowest link. A segment that would wait longer is dropped.',
      41,
    ),
    needs: { option: 'bandwidth', values: 'positive' },
  },
  firstTimeout: {
    ...duration('Initial timeout', 'Retransmission timeout until a round trip is measured.', 1000, 1),
    perProcess,
  },
  leastTimeout: { ...duration('Minimum timeout', 'The retransmission timeout is never shorter.', 200, 1), perProcess },
  mostTimeout: { ...duration('Maximum timeout', 'The retransmission timeout is never longer.', 60_000, 1), perProcess },
  maxTries: {
    ...integer(
      'Tries',
      'How often a segment or a probe is sent without an answer before the connection is aborted.',
      12,
      2,
      100,
    ),
    perProcess,
  },
  msl: duration('Segment lifetime', 'Maximum segment lifetime (MSL). TIME-WAIT lasts twice as long.', 500),
  sequenceBits: integer(
    'Sequence bits',
    'Bits of a sequence number, and more if the stream needs them. TCP has 32.',
    16,
    8,
    32,
  ),
});

export type Settings = OptionsOf<typeof options>;

/** Where the window is the subject, the bandwidth of the path has a slider. */
export const congestionOptions = defineOptions({
  ...options,
  bandwidth: { ...options.bandwidth, title: 'Bandwidth, bytes/s', dial: { from: 0, to: 10_000, step: 500 } },
});
