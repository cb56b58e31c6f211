/** The sentence of the moment: who starts an election, who yields, and who wins. */
import { joined } from '../../../core/base/words.ts';
import {
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  tellObstacles,
  type World,
} from '../../../core/sim/define.ts';
import type { FocusSpec } from '../../../core/sim/protocol/telling.ts';
import { type Round, stepOf } from '../algorithm/messages.ts';
import { node } from '../algorithm/node.ts';
import { electionTime, higherThan, type Node } from '../algorithm/state.ts';
import { livingNodes } from '../figures/scene.ts';

export function tell(event: TraceEvent, world: () => World, { options }: Scenario, past: Trace): Telling | undefined {
  const step = stepOf(event);
  if (step?.name === 'suspect') {
    const { process, detail } = step;
    const now = options.algorithm === 'ring' ? 'sends its own number round the ring' : 'asks all higher nodes';
    return {
      text: `${process} gets no answer in time from its leader, ${detail.leader}. It starts an election and ${now}.`,
      title: `${process} notices`,
      weight: 'key',
      phrases: { now, fault: 'no answer' },
      focus: { also: [{ type: 'Ping', from: process, to: detail.leader }], fault: { type: 'Ping' } },
    };
  }
  if (step?.name === 'skip') {
    const { successor } = step.detail;
    const unanswered = { type: ['Candidate', 'Elected'], from: step.process, to: successor };
    return {
      text: `${step.process} gets no acknowledgement from ${successor} in time, and skips it.`,
      title: `${successor} is skipped`,
      focus: { also: [unanswered], fault: unanswered },
    };
  }
  if (step?.name === 'follow') return ofFollower(step.process, step.detail.leader, world());
  const isPassing = event.kind === 'receive' && event.type === 'Candidate';
  const isRole = event.kind === 'step' && event.name === 'role';
  const state = isPassing || isRole ? stateIn(node, world(), event.process) : undefined;
  if (state === undefined) return undefined;
  if (isRole) return ofRole(state, event.detail.role, world(), hasLedUntil(event, past));
  if (!isPassing || state.passed === null) return undefined;
  const { id } = Object(event.payload);
  const isHigher = higherThan(state).includes(id);
  if (id === state.id) return undefined;
  return {
    text: isHigher
      ? `${state.id} has passed on the number of ${id}, which is higher than its own.`
      : `${state.id} discards the lower number of ${id}.`,
    title: isHigher ? `${id} goes round` : `${id} is discarded`,
    focus: { chain: 1 },
  };
}

function hasLedUntil({ id }: TraceEvent, past: Trace): boolean {
  const before = past.steps('role').findLast((one) => one < id && past.lane(one) === past.lane(id));
  const event = before === undefined ? undefined : past.event(before);
  return event?.kind === 'step' && event.detail.role === 'leader';
}

function ofFollower(who: string, leader: string, world: World): Telling {
  const settled = `${leader} leads`;
  const living = livingNodes(world);
  const since = world.at - Math.max(0, ...living.map(({ wait }) => wait));
  const focus = { chain: 1, effects: false, also: [{ type: 'Coordinator', from: leader, since }] };
  return living.some(({ id }) => id === leader) && living.every((state) => state.leader === leader)
    ? { text: `Every living node now knows that ${settled}.`, title: 'All agree', phrases: { settled }, focus }
    : {
        text: `${who} is told that ${settled}.`,
        title: `${who} follows`,
        weight: 'detail',
        phrases: { settled },
        focus,
      };
}

function ofRole(state: Node, role: unknown, world: World, hasLed: boolean): Telling | undefined {
  const { id, answers, passed, wait } = state;
  if (role === 'leader') return state.leader === id ? ofLeader(state, world) : undefined;
  if (role === 'candidate') {
    const text = `${id} asks all higher nodes whether they are alive. Any that answers OK takes the election over.`;
    const wasAsked = world.processes.find((one) => one.id === id)?.lastEvent?.type === 'Election';
    return {
      text,
      title: `${id} asks`,
      weight: wasAsked ? 'key' : 'turn',
      focus: { chain: 1, key: 'Election', context: [{ type: 'Election', since: world.at }] },
    };
  }
  if (role === 'waiting' && answers.length > 0) {
    const text = `${answers.at(-1)} is higher and answers OK, so ${id} yields and waits to hear who leads.`;
    return {
      text,
      title: `${id} yields`,
      phrases: { now: 'answers OK' },
      focus: { chain: 2, counted: { type: 'Answer', since: world.at - wait } },
    };
  }
  if (role !== 'participant' || passed === null) return undefined;
  const text =
    passed === id
      ? `${id} proposes itself: it sends its own number round the ring.`
      : `${passed} is higher, so ${id} ${hasLed ? 'steps down and ' : ''}passes that number on.`;
  return { text, title: `${passed} is proposed`, focus: { chain: 1 } };
}

function ofLeader(state: Node, world: World): Telling {
  const { id, options, sent, wait } = state;
  const isRing = options.algorithm === 'ring';
  const since = world.at - electionTime(state);
  const asked = { type: 'Election', from: id, since: world.at - wait };
  const focus: FocusSpec = isRing
    ? { chain: 1, effects: false, also: [{ type: 'Candidate', since, where: (round: Round) => round.id === id }] }
    : {
        chain: 1,
        also: [asked],
        missing: { type: 'Answer', since: world.at - wait },
        key: 'Coordinator',
        fault: asked,
        settled: { type: 'Coordinator' },
      };
  const rival = livingNodes(world).find((other) => other.id !== id && other.leader === other.id);
  const higher = higherThan(state);
  const fault = higher.length === 1 ? `gets no OK from ${higher[0]} in time` : 'gets no OK in time';
  const reason =
    isRing && sent > 0
      ? `In a ring election, each node passes on only the higher number. ${id} gets its own number back`
      : higher.length === 0
        ? `${id} has the highest number`
        : `In a Bully election, a node yields if a higher one answers OK. ${id} ${fault}`;
  if (rival !== undefined) {
    const clash = `${rival.id} still leads too`;
    return {
      text: joined([`${reason}. It takes over, but ${clash}.`, tellObstacles(world, undefined, [rival.id])]),
      title: 'Two leaders',
      weight: 'harm',
      phrases: { fault: clash },
      focus: { ...focus, settled: undefined, fault: { type: 'Coordinator' } },
    };
  }
  const settled = sent === 0 || isRing ? 'it leads' : `${id} leads`;
  return {
    text: `${reason}. So ${settled}.`,
    title: sent === 0 ? `${id} leads` : `${id} wins`,
    weight: sent === 0 ? 'turn' : 'key',
    phrases: { settled, ...(reason.includes(fault) && { fault }) },
    focus,
  };
}
