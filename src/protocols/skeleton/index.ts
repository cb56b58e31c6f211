/** The protocol one copies: each process pings the next one in a ring and counts the rounds. */

import { defineFlaws, defineProtocol, kind, readRuns, wholeNumber } from '../../core/sim/define.ts';
import { pinger } from './algorithm/machine.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/state.ts';
import { roundsGrow, unanswered } from './claims/claims.ts';
import { scene } from './figures/scene.ts';
import { outcome, tell } from './story/tell.ts';
import { measures, waitsFor, work } from './story/work.ts';

export const skeleton = defineProtocol({
  id: 'skeleton',
  title: 'Skeleton',
  summary: 'Processes in a ring ping each other and count: the smallest protocol, and the one to copy.',
  scene,
  names: { S: 'Node' },
  processes: { usual: 2, min: 2 },
  kinds: {
    process: kind({
      machine: pinger,
      // The flaw leaves out one rule, in one place, and nothing else.
      durable: ({ round, forgetsCount }) => ({ round: forgetsCount ? 0 : round }),
      initial: { round: wholeNumber() },
      epoch: { name: 'round', of: ({ round }) => round },
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  options,
  always: [roundsGrow],
  sometimes: [unanswered],
  flaws: defineFlaws([
    {
      id: 'forget-count',
      title: 'Forget the count',
      rule: 'The round is on stable storage before its ping is sent.',
      source: 'Lightcone',
      breaks: ['rounds-grow'],
    },
  ]),
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
