/** Two-phase commit with presumed abort: several databases change together, or not at all. */

import { defineProtocol, fewest, kind, own, readRuns } from '../toolkit.ts';
import { cast, client, names } from './algorithm/cast.ts';
import { coordinator, coordinatorStorage, keepsCommit } from './algorithm/coordinator.ts';
import { impliedStorage, initialCoordinator, initialDatabase, whyImpossibleStart } from './algorithm/initial.ts';
import { flaws, listing } from './algorithm/listing.ts';
import { messages, steps } from './algorithm/messages.ts';
import { options } from './algorithm/options.ts';
import { keepsVote, participant, participantStorage } from './algorithm/participant.ts';
import { hasEnoughVotes } from './algorithm/voting.ts';
import { atomicity, blocked, commitNeedsAll, nobodyLeftInDoubt } from './claims/claims.ts';
import { controls } from './controls.ts';
import { phasesScene } from './figures/phases-scene.ts';
import { scene } from './figures/scene.ts';
import { outcome } from './story/outcome.ts';
import { tell } from './story/tell.ts';
import { tolerance } from './story/tolerance.ts';
import { measures, waitsFor, work } from './story/work.ts';
import rooms from './two-phase-commit.rooms?raw';

export const twoPhaseCommit = defineProtocol({
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  source: 'Gray 1978, §5.8.3; Mohan, Lindsay, Obermarck 1986',
  summary: 'One transaction over several databases: first all vote, then all do as the coordinator decides.',
  scene,
  figures: [{ id: 'phases', title: 'Phases', scene: phasesScene }, 'scene'],
  names,
  processes: { usual: 4, min: 2 },
  clients: 1,
  initialKinds: { vote: 'optional', decision: 'optional' },
  fieldAliases: { x: 'value' },
  kinds: {
    coordinator: kind({
      machine: coordinator,
      timers: ['repeat'],
      durable: coordinatorStorage,
      ...initialCoordinator,
      badge: ({ current }) => (current === null ? 'coordinator' : `txn ${current.txn}`),
      facts: [
        { field: 'txn', of: ({ current }) => current?.txn },
        { label: 'voting on', of: ({ current }) => current && `${current.key}=${current.value}` },
        { field: 'votes', label: 'votes counted', set: 'yes' },
        {
          field: 'unconfirmed',
          label: 'committed, not confirmed',
          of: ({ unconfirmed }) => unconfirmed.filter(({ by }) => by.length > 0).map(({ txn }) => txn),
          stable: keepsCommit,
        },
      ],
      votes: (state) => {
        const needed = fewest(state.participants.length, (votes) => hasEnoughVotes(state, { votes }));
        return state.current === null ? undefined : { granted: state.yes, needed };
      },
    }),
    participant: kind({
      machine: participant,
      storedValue: ({ values }, key) => own(values, key),
      durable: participantStorage,
      ...initialDatabase,
      badge: ({ prepared }) => prepared && `${prepared.key}=${prepared.value}?`,
      facts: [
        {
          field: 'txn',
          label: 'in doubt about',
          of: ({ prepared }) => prepared?.txn,
          unit: (txn) => `transaction ${txn}`,
          stable: keepsVote,
        },
        ({ values }) => Object.entries(values).map(([name, value]) => ({ name, value, stable: true })),
      ],
    }),
    client,
  },
  cast,
  messages,
  steps,
  tell,
  outcome,
  work,
  measures,
  waitsFor,
  tolerance,
  whyImpossibleStart,
  impliedStorage,
  options,
  operations: ['write'],
  fieldNotes: { decision: 'in its latest transaction' },
  roles: {
    idle: { title: 'waits for work', tone: 'neutral' },
    collecting: { title: 'collects votes', tone: 'leading' },
    working: { title: 'free', tone: 'following' },
    'in doubt': 'seeking',
  },
  always: [atomicity, commitNeedsAll],
  atEnd: [nobodyLeftInDoubt],
  sometimes: [blocked],
  listing,
  flaws,
  controls,
  rooms,
  runs: readRuns(import.meta.glob('./runs/*.scenario', { query: '?raw', import: 'default', eager: true })),
});
