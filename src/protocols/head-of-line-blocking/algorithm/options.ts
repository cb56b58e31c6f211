/** The knobs of a page and of the network that carries it. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const SLOW_RESOURCE = 1;

export const options = defineOptions({
  version: {
    title: 'HTTP version',
    hint: 'http1: one request at a time on each connection. http2: all on one ordered connection. http3: each resource is a stream of its own.',
    fallback: 'http2',
    choices: ['http1', 'http2', 'http3'],
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  connections: {
    kind: 'integer',
    title: 'Connections',
    hint: 'How many connections a browser opens with HTTP/1.1.',
    fallback: 6,
    min: 1,
    max: 12,
    perProcess: true,
    usedBy: ({ clients }) => clients,
    needs: { option: 'version', values: ['http1'] },
  },
  resources: {
    kind: 'integer',
    title: 'Resources',
    hint: 'Images, styles and scripts of a page, besides its document.',
    fallback: 8,
    min: 1,
    max: 24,
  },
  packets: {
    kind: 'integer',
    title: 'Packets per resource',
    hint: 'How many packets it takes to send one resource.',
    fallback: 5,
    min: 1,
    max: 24,
  },
  pace: {
    title: 'Packet interval',
    hint: 'Time between two packets of a server. All connections share its bandwidth.',
    fallback: 4 * MS,
    min: 100,
    max: 1_000 * MS,
  },
  timeout: {
    title: 'Retransmission timeout',
    hint: 'A packet that is not acknowledged for this long is sent again.',
    fallback: 200 * MS,
  },
  pipelining: {
    title: 'Pipelining',
    hint: 'With HTTP/1.1, a browser sends all requests at once. Each connection returns its responses in request order. Today’s browsers do not do this.',
    fallback: false,
    perProcess: true,
    usedBy: ({ clients }) => clients,
    needs: { option: 'version', values: ['http1'] },
  },
  slowResponse: {
    title: 'Slow response',
    hint: `How long the server takes to prepare resource ${SLOW_RESOURCE}. All others are ready at once.`,
    fallback: 0,
    min: 0,
  },
});

export type HttpInput = ProcessInput<OptionsOf<typeof options>>;
