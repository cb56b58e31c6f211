/** The truth is defined by the majority (Kleppmann, chapter 8): a process that a majority declares dead has to obey. */

import { defineProtocol, judgedBeforeFaults, kind, readFields, readRuns, wholeNumber } from '../toolkit.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { member } from './algorithm/machine.ts';
import { type Member, messages, steps } from './algorithm/messages.ts';
import { options, SOURCE } from './algorithm/options.ts';
import { type MemberState, supporters, supportNeeded } from './algorithm/state.ts';
import {
  actsWhileDead,
  actsWithConsent,
  declaredAlive,
  declaredByMajority,
  heardActs,
  obeys,
} from './claims/claims.ts';
import { crashDeclared } from './claims/crash-declared.ts';
import { controls } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import rooms from './quorum-membership.rooms?raw';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';

const heardBy = (state: MemberState) => supporters(state, state.sent.at(-1)?.at ?? 0);

export const quorumMembership = defineProtocol({
  id: 'quorum-membership',
  title: 'Quorum membership',
  source: SOURCE,
  summary: 'A process cannot judge by itself whether it is alive. A majority votes, and the process obeys.',
  scene,
  sceneCaption,
  names: { S: 'Node' },
  processes: { usual: 3, min: 3 },
  kinds: {
    member: kind({
      machine: member,
      durable: ['epoch', 'votes', 'dead'],
      timers: ['heartbeat', 'interval'],
      initial: (values) => readFields({ epoch: wholeNumber(1) }, values),
      initialHelp: { epoch: 'a whole number from 1 to 1000000' },
      epoch: { name: 'epoch', of: ({ epoch }) => epoch },
      facts: [
        { label: 'epoch', of: 'epoch' },
        { field: 'votedDead', set: ({ votes }) => votes.map(({ process }) => process) },
        { label: 'has voted dead', of: ({ votes }) => namesOf(votes), stable: true },
        { field: 'declaredDead', set: ({ dead }) => dead.map(({ process }) => process) },
        { label: 'declared dead', of: ({ dead }) => namesOf(dead), stable: true },
        { label: 'heard by', of: heardBy, none: '' },
      ],
      votes: (state, role) =>
        role === 'member' ? undefined : { granted: heardBy(state), needed: supportNeeded(state) },
    }),
  },
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  options,
  readsClock: true,
  roles: {
    waiting: { title: 'without a majority', says: 'has no majority', tone: 'seeking' },
    member: 'leading',
    rejoining: 'following',
  },
  always: [actsWithConsent, declaredByMajority],
  atEnd: [judgedBeforeFaults(heardActs), crashDeclared],
  sometimes: [declaredAlive, obeys, actsWhileDead],
  controls,
  listing,
  flaws,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

function namesOf(members: readonly Member[]): string {
  return members.map(({ process, epoch }) => `${process} (epoch ${epoch})`).join(', ') || 'nobody';
}
