/** The sentence of the moment: where an update is, who mends the chain, and what stands still until then. */
import { say } from '#say';
import { type AtEvent, joined, narration, type Occasion, type Telling } from '../../toolkit.ts';
import { isController, positionOf } from '../algorithm/configuration.ts';
import { messageOf, type messages, pairText, payloadAt, type steps } from '../algorithm/messages.ts';
import { serverIn } from '../algorithm/server.ts';
import { commits, isCurrentEpoch } from '../algorithm/updates.ts';
import { commitsEarly } from './obstacles.ts';
import { decidedChain } from './onlooker.ts';
import {
  NO_MESSAGES,
  ofConfiguration,
  ofCopy,
  ofKeptServers,
  ofLoneCandidate,
  ofLoneLeader,
  ofSync,
} from './tell-control.ts';
import { ofAnswer } from './tell-harm.ts';
import { ofQuery, ofRead, ofWaitingRead } from './tell-reads.ts';
import { ofClean, ofResend, ofUpdate } from './tell-writes.ts';
import { tellClient } from './work.ts';

export const tell = narration<typeof messages, typeof steps>({
  roles: {
    candidate: ofLoneCandidate,
    leader: ({ who }) => ({
      text: say`${who} is elected leader of the control plane.`,
      title: `${who} leads`,
      focus: NO_MESSAGES,
    }),
  },
  steps: {
    append: ofLoneLeader,
    configure: ofConfiguration,
    update: ofUpdate,
    clean: ofClean,
    sync: ofSync,
    copy: ofCopy,
    query: ofQuery,
    read: ofRead,
    'give-up': tellClient,
  },
  arrivals: {
    Request: (at) => (at.payload.op === 'read' ? ofWaitingRead(at) : undefined),
    Query: ofWaitingRead,
  },
  events: {
    crash: ofCrash,
    send: (at) => ofRefusal(at) ?? ofResend(at),
    respond: ofAnswer,
    timer: (at) => ofKeptServers(at) ?? tellClient(at),
  },
});

const NEEDED_FOR = {
  alone: 'The chain has no other server.',
  head: 'Only the head takes new writes.',
  middle: 'A new write must pass every server of the chain.',
  tail: 'Only the tail commits new writes.',
};

function ofCrash({ who, world, scenario }: Occasion): Telling | undefined {
  const place = positionOf(decidedChain(world()), who);
  const fault = say`${who}${place === 'head' || place === 'tail' ? say`, the ${place},` : ''} crashes`;
  if (isController(who) && scenario.processes.filter(isController).length === 1) {
    const text = say`<fault>${fault}</fault>. Writes do not pass through it, but only it can repair the chain and renew the leases.`;
    return { text };
  }
  if (place === 'outside') return undefined;
  const flight = world().flights.findLast(({ from, type, loss }) => from === who && type === 'Ack' && !loss);
  const ack = flight && messageOf(flight);
  const acked = ack?.type === 'Ack' && serverIn(world(), who)?.history.get(ack.payload.seq - 1);
  const underWay = acked && say`Its ack of ${pairText(acked)} is already under way.`;
  const need = !commitsEarly(world()) && NEEDED_FOR[place];
  return {
    text: joined([say`<fault>${fault}</fault>.`, underWay, need]),
    assumes: [commits],
    plain: say`${fault}.`,
    weight: 'key',
  };
}

function ofRefusal({ who, event, past }: AtEvent<'send'>): Telling | undefined {
  const chain = payloadAt('Refused', past, event.id);
  if (chain === undefined) return undefined;
  return {
    text: say`${who} refuses a message from ${event.to}: it is of an old epoch. It sends back the chain of epoch ${chain.epoch}.`,
    rule: isCurrentEpoch,
    title: 'An old epoch is refused',
    weight: past.word(past.cause(event.id)) === 'Update' ? 'turn' : 'detail',
    focus: { chain: 1 },
  };
}
