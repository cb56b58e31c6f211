/** What one process knows of the group, and the rules: heartbeat, acknowledge, vote, count, obey. */
import type { Effect, ProcessId, Reaction, WithReading } from '../../toolkit.ts';
import { own, rulesOver, startTimer } from '../../toolkit.ts';
import { includes, type Member, type Of, send, step } from './messages.ts';
import { type MemberInput, SOURCE } from './options.ts';

const MILLION = 1_000_000;
/** Rounds whose acknowledgements may still count. */
const ROUNDS_KEPT = 40;
/** Under a changed rule, an acknowledgement counts for at most so many timeouts. */
const MAX_TIMEOUTS = 1_000;

/** Survives a crash: a vote that is forgotten could be given again the other way. */
export interface Stable {
  readonly epoch: number;
  /** Whom this process has voted dead; it does not acknowledge their heartbeats any more. */
  readonly votes: readonly Member[];
  /** Whom a majority has voted dead. */
  readonly dead: readonly Member[];
}

export interface MemberState extends Stable, Pick<MemberInput, 'id' | 'options' | 'rules'> {
  readonly peers: readonly ProcessId[];
  readonly hasRestarted: boolean;
  readonly round: number;
  /** When the last rounds were sent, by the own clock. */
  readonly sent: readonly { readonly round: number; readonly at: number }[];
  /** By peer: until when its acknowledgement counts, by the own clock. */
  readonly ackedUntil: Readonly<Record<ProcessId, number>>;
  /** By peer: when it was heard last, by the own clock, and in which epoch. */
  readonly heard: Readonly<Record<ProcessId, { readonly at: number; readonly epoch: number }>>;
  /** By peer: whom it has voted dead. */
  readonly votesOf: Readonly<Record<ProcessId, readonly Member[]>>;
}

type Next = Reaction<MemberState>;

export function create({ id, processes, options, rules, incarnation, reading }: MemberInput) {
  const peers = processes.filter((other) => other !== id);
  return {
    id,
    peers,
    options,
    rules,
    hasRestarted: incarnation > 0,
    epoch: 1,
    votes: [],
    dead: [],
    round: 0,
    sent: [],
    ackedUntil: {},
    heard: Object.fromEntries(peers.map((peer) => [peer, { at: reading.monotonic, epoch: 0 }])),
    votesOf: {},
  } satisfies MemberState;
}

/** After a crash a process begins a new epoch: what was promised in the old one does not count. */
export function start(state: MemberState): Next {
  const next = state.hasRestarted ? { ...state, epoch: state.epoch + 1 } : state;
  return [next, [startTimer('heartbeat', state.options.heartbeat), startTimer('interval', state.options.interval)]];
}

const rule = rulesOver(({ rules }: MemberState) => rules, {
  nodes: ['number', 'the nodes in the group', ({ peers }) => peers.length + 1],
  votes: ['number', 'the votes against the accused node'],
  declared: ['condition', 'this node is known to be declared dead'],
  silence: ['time', 'the time since the other node was last heard'],
  timeout: ['time', 'the timeout', ({ options }) => options.timeout],
  drift: [
    'time',
    'the assumed clock drift within one timeout',
    ({ options }) => Math.ceil((options.timeout * options.assumedDrift) / MILLION),
  ],
});

export const votesDead = rule('votes-dead', {
  says: 'The node votes another node dead after a whole timeout of silence.',
  source: SOURCE,
  facts: ['silence', 'timeout'],
  is: 'silence >= timeout',
});

export function heartbeat(before: MemberState, { reading }: WithReading): Next {
  const now = reading.monotonic;
  const { timeout, heartbeat } = before.options;
  // After a pause of its own it has heard nobody, and cannot judge whether they were there.
  const wasPaused = now - (before.sent.at(-1)?.at ?? now) >= timeout;
  const heard = wasPaused ? allHeardAt(before, now) : before.heard;
  const silent = before.peers.flatMap((process): readonly Member[] => {
    const { at, epoch } = own(heard, process) ?? { at: now, epoch: 0 };
    return includes(before.votes, process, epoch) || !votesDead(before, { silence: now - at })
      ? []
      : [{ process, epoch }];
  });
  const [state, declared] = countVotes({ ...before, heard, votes: silent.reduce(withMember, before.votes) }, silent);
  const round = state.round + 1;
  const { epoch, votes, dead } = state;
  return [
    { ...state, round, sent: [...state.sent.slice(-ROUNDS_KEPT), { round, at: now }] },
    [
      ...silent.map((one) => step('vote', { dead: one.process, epoch: one.epoch })),
      ...declared,
      ...state.peers.map((to) => send(to, 'Heartbeat', { round, epoch, votes, dead })),
      startTimer('heartbeat', heartbeat),
    ],
  ];
}

function allHeardAt({ heard }: MemberState, at: number): MemberState['heard'] {
  return Object.fromEntries(Object.entries(heard).map(([peer, { epoch }]) => [peer, { at, epoch }]));
}

/** The latest epoch of each process counts. */
function withMember(members: readonly Member[], one: Member): readonly Member[] {
  if (includes(members, one.process, one.epoch)) return members;
  return [...members.filter(({ process }) => process !== one.process), one];
}

/** A vote against the sender and an acknowledgement exclude each other. */
export function handleHeartbeat(before: MemberState, { from, payload, reading }: Of<'Heartbeat'>): Next {
  const { epoch, round, votes } = payload;
  const dead = payload.dead.reduce(withMember, before.dead);
  const isOld = epoch < (own(before.heard, from)?.epoch ?? 0);
  const isShunned = isOld || includes(before.votes, from, epoch) || includes(dead, from, epoch);
  const heard = isShunned ? before.heard : { ...before.heard, [from]: { at: reading.monotonic, epoch } };
  const fresh = votes.filter((one) => !includes(own(before.votesOf, from) ?? [], one.process, one.epoch));
  const [state, declared] = countVotes(
    { ...before, heard, dead, votesOf: { ...before.votesOf, [from]: votes } },
    fresh,
  );
  const learnt = dead.filter((one) => !includes(before.dead, one.process, one.epoch));
  return [
    state,
    [
      ...learnt.map((one) => step('learn', { dead: one.process, epoch: one.epoch })),
      ...declared,
      ...(isShunned ? [] : [send(from, 'HeartbeatAck', { round, epoch })]),
    ],
  ];
}

export const declaresDead = rule('declares-dead', {
  says: 'A node is declared dead when a majority has voted so.',
  source: SOURCE,
  facts: ['votes', 'nodes'],
  is: 'votes > nodes / 2',
});

/** Only `fresh` votes can make a new majority. */
function countVotes(state: MemberState, fresh: readonly Member[]): Next {
  if (fresh.length === 0) return [state, []];
  const { id, peers, votes, votesOf } = state;
  const effects: Effect[] = [];
  let { dead } = state;
  // Most votes are against the same few.
  const counted: Member[] = [];
  for (const one of [...votes, ...peers.flatMap((peer) => own(votesOf, peer) ?? [])]) {
    if (!fresh.some(({ process }) => process === one.process)) continue;
    if (counted.some(({ process, epoch }) => process === one.process && epoch === one.epoch)) continue;
    counted.push(one);
    if (includes(dead, one.process, one.epoch)) continue;
    const hasVoted = (voter: ProcessId) =>
      includes(voter === id ? votes : (own(votesOf, voter) ?? []), one.process, one.epoch);
    const voters = [id, ...peers].filter(hasVoted).sort();
    if (!declaresDead(state, { votes: voters.length })) continue;
    dead = withMember(dead, one);
    effects.push(step('declare', { dead: one.process, epoch: one.epoch, voters }));
  }
  return [dead === state.dead ? state : { ...state, dead }, effects];
}

export const ackLasts = rule('ack-lasts', {
  says: 'It counts as support for a little less than one timeout from the sending of the heartbeat.',
  source: 'Lightcone',
  facts: ['timeout', 'drift'],
  gives: 'time',
  is: 'timeout - drift',
});

/** An acknowledgement counts from when the heartbeat was sent: before the other could promise anything. */
export function handleAck(state: MemberState, { from, payload }: Of<'HeartbeatAck'>): Next {
  const sent = state.sent.find(({ round }) => round === payload.round);
  if (payload.epoch !== state.epoch || sent === undefined) return [state, []];
  const until = sent.at + Math.min(ackLasts(state), MAX_TIMEOUTS * state.options.timeout);
  return [
    { ...state, ackedUntil: { ...state.ackedUntil, [from]: Math.max(own(state.ackedUntil, from) ?? 0, until) } },
    [],
  ];
}

/** Whose acknowledgements count now, the process itself first. */
export function supporters({ id, peers, ackedUntil }: MemberState, now: number): readonly ProcessId[] {
  return [id, ...peers.filter((peer) => (own(ackedUntil, peer) ?? 0) > now)];
}

export const supportNeeded = rule('support-needed', {
  says: 'The node works only with the support of a majority, itself included.',
  source: SOURCE,
  facts: ['nodes'],
  gives: 'number',
  is: 'floor(nodes / 2) + 1',
});

export function mayAct(state: MemberState, { reading }: WithReading): boolean {
  return supporters(state, reading.monotonic).length >= supportNeeded(state);
}

/** Local µs until too few acknowledgements count, as far as it is known now. */
export function timeLeft(state: MemberState, { reading }: WithReading): number {
  const acks = supportNeeded(state) - 1;
  if (acks < 1) return state.options.timeout;
  const ends = state.peers.map((peer) => own(state.ackedUntil, peer) ?? 0).sort((a, b) => b - a);
  return Math.max(1, (ends[acks - 1] ?? 0) - reading.monotonic);
}

export const mustObey = rule('obeys', {
  says: 'If the votes against the node leave it no majority, or it is declared dead, it joins again in a new epoch.',
  source: SOURCE,
  facts: ['votes', 'nodes', 'declared'],
  is: 'votes >= nodes / 2 or declared',
});

export function isDeclaredDead(state: MemberState): boolean {
  const { id, epoch, dead } = state;
  return mustObey(state, { votes: accusersOf(state, epoch).length, declared: includes(dead, id, epoch) });
}

/** The peers that it knows to have voted it dead in this epoch. */
export function accusersOf({ id, peers, votesOf }: MemberState, epoch: number): readonly ProcessId[] {
  return peers.filter((peer) => includes(own(votesOf, peer) ?? [], id, epoch));
}

/** It obeys, and asks to join again in the next epoch. */
export function rejoin(state: MemberState): Next {
  return [{ ...state, epoch: state.epoch + 1, ackedUntil: {} }, []];
}

/** What only a member may do. */
export function act(state: MemberState, event: WithReading): Next {
  const acts = mayAct(state, event) ? [step('act', { epoch: state.epoch })] : [];
  return [state, [...acts, startTimer('interval', state.options.interval)]];
}
