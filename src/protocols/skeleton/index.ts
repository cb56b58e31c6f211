/** A small example of the optional parts (docs/dev/protocol-parts.md). Each process pings the next one in a ring and counts the rounds. */

import { defineProtocol, kind, readRuns, wholeNumber } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { keepsCount, pinger } from './algorithm/pinger.ts';
import { ownPong, roundsGrow, unanswered } from './claims/claims.ts';
import { scene } from './figures/scene.ts';
import rooms from './skeleton.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const skeleton = defineProtocol({
  id: 'skeleton',
  title: 'Skeleton',
  summary: 'Processes in a ring ping each other and count: a small example for authors of protocols.',
  names: { S: 'Node' },
  processes: { usual: 2, min: 2 },
  kinds: {
    process: kind({
      machine: pinger,
      facts: [{ field: 'answered' }],
      durable: (state) => ({ round: keepsCount(state) ? state.round : 0 }),
      initial: { round: wholeNumber() },
      epoch: { name: 'round', of: ({ round }) => round },
    }),
  },
  messages,
  steps,
  options,
  listing,
  flaws,
  always: [roundsGrow, ownPong],
  sometimes: [unanswered],
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  scene,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
