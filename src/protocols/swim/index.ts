/** SWIM: group membership by random probes, with suspicions that a node can refute. */

import { defineProtocol, kind, readRuns, wholeNumber } from '../toolkit.ts';
import { entryOf, hasLeft, type Member, othersWith } from './algorithm/list.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { impliedStorage, member, memberStorage } from './algorithm/member.ts';
import { messages, type Status, steps } from './algorithm/messages.ts';
import { options, SOURCE } from './algorithm/options.ts';
import { refutationStands, secondPath, situations } from './claims/claims.ts';
import { crashedRemoved } from './claims/crashed-removed.ts';
import { livingRefute } from './claims/living-refute.ts';
import { controls } from './controls.ts';
import { scene, sceneCaption } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';
import rooms from './swim.rooms?raw';

export const swim = defineProtocol({
  id: 'swim',
  title: 'SWIM',
  source: SOURCE,
  summary: 'Each node pings one other node in each period. A silent node is first only suspected, and can refute that.',
  scene,
  names: { S: 'Node' },
  processes: { usual: 4, min: 2 },
  kinds: {
    member: kind({
      machine: member,
      timers: ['period', 'pingTimeout'],
      durable: memberStorage,
      initial: { incarnation: wholeNumber() },
      initialOf: (state) => ({ incarnation: entryOf(state, state.id).incarnation }),
      role: (state) => (hasLeft(state) ? 'left' : othersWith(state, 'suspect').length > 0 ? 'suspecting' : 'member'),
      epoch: { name: 'incarnation', of: (state) => entryOf(state, state.id).incarnation },
      facts: [
        { field: 'waitsFor', label: 'waits for', of: ({ probe }) => probe?.target },
        { field: 'alive', set: ({ list }) => membersThatAre('alive', list) },
        { field: 'suspects', set: ({ list }) => membersThatAre('suspect', list) },
        { field: 'dead', set: ({ list }) => membersThatAre('dead', list) },
        ({ id, list, options: { forgetIncarnation } }) =>
          list.map(({ member: name, status, incarnation }) => {
            return { name, value: `${status}, incarnation ${incarnation}`, stable: name === id && !forgetIncarnation };
          }),
      ],
    }),
  },
  messages,
  steps,
  tell,
  sceneCaption,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  impliedStorage,
  options,
  roles: {
    member: 'following',
    suspecting: { title: 'suspects', says: 'suspects a member', tone: 'seeking' },
    left: { title: 'has left', tone: 'neutral' },
  },
  always: [secondPath, refutationStands],
  atEnd: [crashedRemoved, livingRefute],
  sometimes: situations,
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});

function membersThatAre(wanted: Status, list: Member['list']) {
  return list.filter(({ status }) => status === wanted).map((one) => one.member);
}
