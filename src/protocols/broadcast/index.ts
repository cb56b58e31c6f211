/** Broadcast in a group chat: best-effort, reliable, and in FIFO, causal or total order. */

import { PEOPLE } from '../common/people.ts';
import { clockText, defineProtocol, judgedBeforeFaults, kind, readRuns } from '../toolkit.ts';
import { PROMPTS } from './algorithm/chat.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { member } from './algorithm/member.ts';
import { messages, type Named, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import rooms from './broadcast.rooms?raw';
import { causalOrder, deliveredOnce, fifoOrder, heldBack, lostCopy, replyFirst, totalOrder } from './claims/claims.ts';
import { agreement, validity } from './claims/reliability.ts';
import { controls } from './controls.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const broadcast = defineProtocol({
  id: 'broadcast',
  title: 'Broadcast',
  source: 'Hadzilacos, Toueg 1994; Birman, Schiper, Stephenson 1991',
  summary:
    'One member sends, and all deliver. To keep an order, a member holds back each message that arrives before its turn.',
  figures: [{ id: 'timeline', title: 'Timeline', below: 'scene' }, 'scene'],
  scene,
  stepLabels: {
    broadcast: ({ text }: Named) => ({ text: `sends ${text}`, tone: 'following' }),
    deliver: ({ text }: Named) => ({ text: `delivers ${text}`, tone: 'following' }),
    hold: ({ text }: Named) => ({ text: `holds ${text}`, tone: 'seeking' }),
    local: () => ({ text: 'local step', tone: 'neutral' }),
  },
  names: { ...PEOPLE, S: 'Member' },
  processes: { usual: 3, min: 2 },
  kinds: {
    member: kind({
      machine: member,
      timers: ['reply', 'chatter'],
      durable: ['sent', 'received', 'queue', 'delivered', 'chat', 'wishes', 'chattered'],
      facts: [
        { field: 'broadcasts', label: 'broadcasts', of: 'sent' },
        { field: 'delivered' },
        { label: 'delivered', of: ({ delivered }) => clockText(delivered), stable: true },
        { field: 'heldBack', of: ({ queue }) => queue.length },
        { label: 'held back', of: ({ queue }) => queue.map(({ text }) => text), stable: true },
      ],
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  tolerance,
  work,
  measures,
  waitsFor,
  options,
  prompts: () => PROMPTS,
  roles: { member: 'following' },
  always: [causalOrder, fifoOrder, totalOrder, deliveredOnce],
  atEnd: [judgedBeforeFaults(agreement), judgedBeforeFaults(validity)],
  sometimes: [replyFirst, heldBack, lostCopy],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
