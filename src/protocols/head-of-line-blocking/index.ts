/** HTTP/1.1, HTTP/2 and HTTP/3 load one page: what is delivered in order decides who waits for a lost packet. */

import { defineProtocol, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { browser } from './algorithm/browser.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { heldIn } from './algorithm/receive-buffer.ts';
import { server } from './algorithm/server.ts';
import { blocked, independentStreams, inOrder, pageLoads, whole } from './claims/claims.ts';
import { controls } from './controls.ts';
import { waterfallChart } from './figures/chart.ts';
import { scene } from './figures/scene.ts';
import rooms from './head-of-line-blocking.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const headOfLineBlocking = defineProtocol({
  id: 'head-of-line-blocking',
  title: 'HTTP and head-of-line blocking',
  source: 'RFC 9112, RFC 9113, RFC 9114; Vitillo 2022, §5.1',
  summary: 'A browser loads a page over HTTP. If a packet is lost or a response is slow, what else has to wait?',
  scene,
  names: { S: 'Server', C: 'Browser' },
  figures: [{ id: 'waterfall', title: 'Waterfall', scene: waterfallChart }, 'scene'],
  processes: { usual: 1, max: 3 },
  clients: 1,
  kinds: {
    server: kind({
      machine: server,
      timers: ['retransmit', 'ready'],
      badge: ({ responses }) => (responses.length === 0 ? undefined : `${responses.length} to send`),
      facts: [
        { field: 'toSend', label: 'resources to send', of: ({ responses }) => responses.length },
        { field: 'pending', of: ({ pending }) => pending.length },
        { field: 'inFlight', label: 'packets not acknowledged', of: ({ inFlight }) => inFlight.length },
        {
          field: 'toResend',
          label: 'packets to send again',
          of: ({ inFlight }) => inFlight.filter(({ lost }) => lost).length,
        },
      ],
    }),
    client: kind({
      machine: browser,
      timers: ['requestTimeout'],
      durable: ['load'],
      facts: [
        { label: 'version', of: 'version', stable: true },
        { label: 'pages', of: 'load' },
        { label: 'complete', of: ({ complete, resources }) => `${complete.length} of ${resources + 1}` },
        { label: 'not yet asked for', of: 'waiting' },
        { label: 'packets held back', of: ({ buffers }) => Object.values(buffers).flatMap(heldIn).length },
      ],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  tolerance,
  measures,
  waitsFor,
  work,
  options,
  operations: ['read'],
  roles: { idle: 'following', sending: 'leading', loading: { title: 'loads a page', tone: 'seeking' } },
  always: [inOrder, whole, independentStreams],
  atEnd: [judgedBeforeFaults(pageLoads)],
  sometimes: [blocked],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
