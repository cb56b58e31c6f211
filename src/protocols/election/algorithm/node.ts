/** One statechart for both algorithms. `candidate` and `waiting` are Bully's states, `participant` is the ring's. */
import { chart } from '../../toolkit.ts';
import { announce, answer, askHigher, noteAnswer, remind, yields } from './bully.ts';
import { type NodeEvent, type Of, send, step } from './messages.ts';
import {
  type Arrival,
  acknowledge,
  nominate,
  objects,
  passElected,
  passesOn,
  skip,
  stopWaiting,
  win,
  wins,
} from './ring.ts';
import { create, electionTime, follow, higherThan, type Node, rankOf, waitOf, withLeader } from './state.ts';

const named = (state: Node, { payload }: Arrival) => ({ candidate: rankOf(state, payload.id) });

const forward = { guard: 'isNewHigher', actions: ['acknowledge', 'passCandidate'] } as const;
const objectToLower = { guard: 'namesLower', target: 'electing', actions: 'acknowledge' } as const;
const discard = { actions: 'acknowledge' } as const;
const followElected = {
  guard: 'isNewLeader',
  target: 'follower',
  reenter: true,
  actions: ['acknowledge', 'followElected', 'passElected'],
} as const;
const followSender = { target: 'follower', reenter: true, actions: 'followSender' } as const;
/** A message for a process that has crashed would go round for ever, so a new election replaces it. */
const ack = [{ guard: 'isAboutSkipped', target: 'electing' }, { actions: 'skip' }] as const;

/** What a process does that takes no part in an election yet. */
const atRest = {
  elect: 'electing',
  Election: { target: 'electing', actions: 'answer' },
  Coordinator: followSender,
  Candidate: [{ ...forward, target: 'participant' }, objectToLower, discard],
  Elected: [followElected, objectToLower, discard],
  ack,
} as const;

export const node = chart<Node, NodeEvent>(create)({
  id: 'node',
  delays: { check: ({ options }) => options.check, answer: waitOf, result: electionTime },
  guards: {
    startsLate: ({ startsLate }) => startsLate,
    isRing: ({ options }) => options.algorithm === 'ring',
    isHighest: (state) => higherThan(state).length === 0,
    isFromLeader: ({ leader }, { from }: Of<'Pong'>) => from === leader,
    mustYield: (state, event: Of<'Answer'>) => yields(noteAnswer(state, event)[0]),
    namesItself: (state, event: Arrival) => wins(state, named(state, event)),
    namesLower: (state, event: Arrival) => objects(state, named(state, event)),
    // Duplicates are not passed on, or they would multiply with each hop.
    isNewHigher: (state, event: Of<'Candidate'>) =>
      event.payload.id !== state.passed && passesOn(state, named(state, event)),
    isNewLeader: (state, { payload: { id } }: Of<'Elected'>) => higherThan(state).includes(id) && id !== state.leader,
    isAboutSkipped: (_, { id, to }: Of<'ack'>) => id === to,
  },
  actions: {
    ...{ askHigher, answer, noteAnswer, announce, remind, acknowledge, stopWaiting, skip, win, passElected },
    forgetLeader: (state) => [withLeader(state, null), []],
    nominateItself: (state) => nominate(state, state.id),
    passCandidate: (state, { payload }: Of<'Candidate'>) => nominate(state, payload.id),
    followSender: (state, { from }: Of<'Coordinator'>) => follow(state, from),
    followElected: (state, { payload }: Of<'Elected'>) => follow(state, payload.id),
    ping: (state) => [state, [send(state.leader ?? state.id, 'Ping', {})]],
    pong: (state, { from }: Of<'Ping'>) => [state, [send(from, 'Pong', {})]],
    suspect: (state) => [state, [step('suspect', { leader: state.leader ?? state.id })]],
  },
  initial: 'starting',
  on: { Ack: { actions: 'stopWaiting' } },
  states: {
    starting: {
      always: [
        { guard: 'startsLate', target: 'electing' },
        { guard: 'isHighest', target: 'leader' },
        { target: 'follower' },
      ],
    },
    follower: { after: { check: { target: 'checking', actions: 'ping' } }, on: atRest },
    checking: {
      after: { answer: { target: 'electing', actions: 'suspect' } },
      on: { ...atRest, Pong: { guard: 'isFromLeader', target: 'follower' } },
    },
    electing: {
      entry: 'forgetLeader',
      always: [
        { guard: 'isRing', target: 'participant', actions: 'nominateItself' },
        { guard: 'isHighest', target: 'leader', actions: 'announce' },
        { target: 'candidate', actions: 'askHigher' },
      ],
    },
    candidate: {
      after: { answer: { target: 'leader', actions: 'announce' } },
      on: {
        Election: { actions: 'answer' },
        Answer: [{ guard: 'mustYield', target: 'waiting', actions: 'noteAnswer' }, { actions: 'noteAnswer' }],
        Coordinator: followSender,
      },
    },
    waiting: {
      after: { result: 'electing' },
      on: { Election: { actions: 'answer' }, Answer: { actions: 'noteAnswer' }, Coordinator: followSender },
    },
    participant: {
      after: { result: 'electing' },
      on: {
        Candidate: [{ guard: 'namesItself', target: 'leader', actions: ['acknowledge', 'win'] }, forward, discard],
        Elected: [followElected, discard],
        ack,
      },
    },
    // A leader that is asked holds no election, so that it goes on answering pings.
    leader: { on: { ...atRest, Election: { actions: ['answer', 'remind'] }, Ping: { actions: 'pong' } } },
  },
});
