/** The sentence of the moment: who asks, who goes first, and why. */
import { say, uncoloured, type Words } from '#say';
import type { AtArrival, AtStep, FocusSpec, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { count, narration, own, stateIn, withStatus } from '../../toolkit.ts';
import { coordinatorOf, grants } from '../algorithm/central.ts';
import type { messages, Stamped, steps } from '../algorithm/messages.ts';
import { algorithmOf, node } from '../algorithm/node.ts';
import { type Options, options } from '../algorithm/options.ts';
import { newClock } from '../algorithm/ricart-agrawala.ts';
import { goesFirst, hasReplies, type Node } from '../algorithm/state.ts';
import { isInside } from '../figures/scene.ts';
import { causeOfClash } from './clash.ts';

type ByAlgorithm = Readonly<Record<Options['algorithm'], string>>;

const ASKS: ByAlgorithm = {
  central: 'asks the coordinator',
  'token-ring': 'waits for the token',
  lamport: 'sends its request to all others',
  'ricart-agrawala': 'asks all others for permission',
};
const ENTERS: ByAlgorithm = {
  central: 'has the coordinator’s grant',
  'token-ring': 'has the token',
  lamport: 'has all replies and is first in its queue',
  'ricart-agrawala': 'has a reply from all others',
};
const LEAVES: ByAlgorithm = {
  central: 'tells the coordinator',
  'token-ring': 'passes the token on',
  lamport: 'tells all others to remove its request',
  'ricart-agrawala': 'sends any replies that it has deferred',
};

export const tell = narration<typeof messages, typeof steps>({
  roles: {
    waiting(at) {
      const now = wordsFor(at, ASKS);
      const text = say`${at.who} wants to enter the critical section, and <now>${now}</now>.`;
      return { text, title: `${at.who} asks`, focus: { chain: 0 } };
    },
  },
  steps: {
    enter: ofEntry,
    exit(at) {
      const now = wordsFor(at, LEAVES);
      return { text: say`${at.who} leaves, and <now>${now}</now>.`, title: `${at.who} leaves` };
    },
    ignore: ({ who }) => ({
      text: say`${who} ignores this token: by its number, it looks like an old copy.`,
      title: 'An old token',
      focus: { chain: 1 },
    }),
    tie: ofTie,
    defer: ofDeferral,
  },
  arrivals: { Acquire: ofQueued, Reply: ofEarlyReply },
  events: { crash: ofCrash },
});

function wordsFor({ scenario }: Occasion, words: ByAlgorithm): string {
  return own(words, String(scenario.options.algorithm)) ?? words[options.algorithm.fallback];
}

function ofQueued({ who, from, world, decided }: AtArrival<Stamped>): Telling | undefined {
  const first = stateIn(node, world(), who)?.queue[0]?.process ?? from;
  if (decided(grants)?.result !== false || first === from) return undefined;
  const text = say`${first} is first in the coordinator’s queue, so ${from} has to wait.`;
  return { text, title: `${from} is queued`, why: say`${first} is first in the queue.`, rule: grants };
}

function ofEarlyReply({ who, from, world }: AtArrival<Stamped>): Telling | undefined {
  if (!stateIn(node, world(), who)?.early.some((one) => one.from === from && one.type === 'Reply')) return undefined;
  return {
    text: say`${who} holds the reply of ${from} back, because an earlier message from ${from} has not arrived.`,
    title: 'A reply is held back',
    focus: { chain: 1, also: [{ type: 'Request', from, to: who }] },
  };
}

function ofTie({ who, detail, decided }: AtStep<{ readonly other: ProcessId; readonly timestamp: number }>): Telling {
  const both = say`${detail.other} and ${who} both ask with timestamp ${detail.timestamp}`;
  const tie = { title: 'A tie', focus: requestsOf([who, detail.other]) };
  const order = decided(goesFirst);
  if (order?.departs) return { ...tie, text: say`${both}, and nothing breaks the tie.` };
  if (!order?.result || order.facts.stamp !== order.facts.otherStamp) return { ...tie, text: say`${both}.` };
  return { ...tie, text: say`${both}, and the lower node number wins.`, rule: goesFirst, assumes: [goesFirst] };
}

function ofDeferral({ who, detail: { to }, event, decided }: AtStep<{ readonly to: ProcessId }>): Telling {
  const { stamp, otherStamp } = decided(goesFirst)?.facts ?? {};
  const why =
    stamp === otherStamp
      ? say`Both ask with timestamp ${stamp}, and the lower node number wins`
      : say`The lower timestamp wins`;
  const missing = { type: 'Reply', from: who, to: [to], since: event.at, words: 'reply deferred' };
  return {
    text: say`${why}: ${who} <fault>defers its reply to ${to}</fault>.`,
    title: `${who} defers`,
    why: say`${why}.`,
    assumes: [goesFirst],
    despite: [newClock],
    focus: { ...requestsOf([who, to]), missing },
    rule: goesFirst,
  };
}

function requestsOf(rivals: readonly ProcessId[]): FocusSpec {
  return { chain: 0, also: [{ type: 'Request', from: rivals, to: rivals }] };
}

function ofCrash({ who, world }: Occasion): Telling | undefined {
  const process = world().processes.find(({ id, status }) => id === who && status === 'crashed');
  if (process === undefined || process.snapshot.value === 'idle') return undefined;
  const when =
    process.snapshot.value === 'inside'
      ? say`inside the critical section, without releasing it`
      : say`while it waits to enter. It forgets that it has asked`;
  return { text: say`<fault>${who} crashes</fault> ${when}.` };
}

function groundsOf({ who, decided }: Occasion, { options: { algorithm }, queue }: Node): Words {
  const { replies = 0, others = 0 } = decided(hasReplies)?.facts ?? {};
  if (replies < others) return say`has a reply from ${replies} of ${count(others, 'other node')}`;
  return algorithm === 'lamport' && queue[0]?.process !== who ? 'has all replies' : ENTERS[algorithm];
}

function ofEntry(at: Occasion): Telling | undefined {
  const { who } = at;
  const world = at.world();
  const state = stateIn(node, world, who);
  if (state === undefined) return undefined;
  const { algorithm } = state.options;
  const where = ({ timestamp }: Stamped) => timestamp === state.timestamp;
  const permission = algorithm === 'token-ring' ? { type: 'Token' } : { type: ['Reply', 'Grant'], where };
  const also = [{ type: ['Request', 'Acquire'], from: who, where }];
  const chain = algorithm === 'token-ring' ? 0 : 1;
  const focus: FocusSpec = { chain, effects: false, also, counted: permission, settled: permission };
  const settled = groundsOf(at, state);
  const enters = say`${who} <settled>${settled}</settled>, so it enters the critical section.`;
  const others = world.processes.filter(({ id, status }) => id !== who && status !== 'crashed');
  const inside = stateIn(node, world, others.find(isInside)?.id);
  if (inside !== undefined) {
    const cause = causeOfClash(at, state, inside);
    const plain = say`${uncoloured(enters)} But <fault>${inside.id} is inside too</fault>.`;
    const text = cause ? say`${cause.text}: <fault>both are in the critical section</fault>.` : plain;
    return { focus, ...cause, text, plain, title: 'Two are inside', weight: 'harm' };
  }
  const text = say`${algorithmOf(state).title}: ${enters}`;
  const entry = { text, plain: text, title: `${who} enters`, focus, rule: hasReplies };
  const [down] = withStatus(world, 'crashed', state.processes).filter((id) => id !== coordinatorOf(state));
  if (algorithm === 'central' && down !== undefined) {
    return {
      ...entry,
      text: say`${text} <fault>${down} is down</fault>, but its permission is not needed.`,
      weight: 'key',
    };
  }
  const waiters = others.filter(({ snapshot }) => snapshot.value === 'waiting').map(({ id }) => id);
  const deferred = waiters.find((id) => algorithm === 'ricart-agrawala' && id === state.queue[0]?.process);
  if (waiters.length === 0) return entry;
  if (deferred === undefined) {
    const asking = { ...focus, also: [...also, { type: 'Acquire', from: waiters[0] }] };
    return { ...entry, text: say`${text} ${waiters[0]} still waits.`, weight: 'key', focus: asking };
  }
  const missing = { type: 'Reply', from: who, to: [deferred], since: world.at, words: `${who} defers` };
  return {
    ...entry,
    assumes: [hasReplies],
    text: say`${text} It <fault>defers its own reply</fault> until it leaves, so ${deferred} waits.`,
    weight: 'key',
    focus: { ...focus, missing, key: 'Reply' },
  };
}
