/**
 * A member of the group, in two layers. The lower one makes a broadcast reliable by relaying it (eager reliable
 * broadcast). The upper one holds a message back until its turn has come. Total order uses a fixed sequencer.
 */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { drawWithin, MS, PersistentMap, PersistentVector, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { lineFor, type Wish } from './chat.ts';
import { idOf, type Line, type Named, type Post, type Received, send, step } from './messages.ts';
import { type BroadcastInput, KLEPPMANN } from './options.ts';

export interface Member {
  readonly setup: Pick<BroadcastInput, 'id' | 'processes' | 'seed' | 'options' | 'rules'>;
  /** The number of its own broadcasts. */
  readonly sent: number;
  /** The ids of the messages that it has received, to recognize further copies. */
  readonly received: PersistentMap<true>;
  /** The hold-back queue, in the order of arrival. */
  readonly queue: readonly Post[];
  /** How many messages of each member it has delivered. */
  readonly delivered: readonly number[];
  /** What it has delivered, in order. */
  readonly chat: PersistentVector<Post>;
  readonly wishes: Readonly<Record<Wish, number>>;
  /** How many lines it has said by itself. */
  readonly chattered: number;
  /** The replies that it is typing. */
  readonly drafts: readonly Line[];
}

type Next = Reaction<Member>;
type MemberEvent =
  | Received
  | { readonly type: Wish | 'reply' | 'chatter' | 'local' }
  | { readonly type: 'broadcast'; readonly text?: string };

/** The time between two lines that a member says by itself. */
const PAUSE = [50 * MS, 800 * MS] as const;

export const member = reducer<Member, MemberEvent>({
  id: 'member',
  create: ({ id, processes, seed, options, rules }: BroadcastInput) => ({
    setup: { id, processes, seed, options, rules },
    sent: 0,
    received: PersistentMap.empty(),
    queue: [],
    delivered: processes.map(() => 0),
    chat: PersistentVector.empty(),
    wishes: { ask: 0, suggest: 0 },
    chattered: 0,
    drafts: [],
  }),
  start: (state) => [state, pause(state)],
  on: {
    chatter,
    ask: (state) => speak(state, 'ask'),
    suggest: (state) => speak(state, 'suggest'),
    broadcast: (state, { text = nextName(state) }) => broadcast(state, { text }),
    reply,
    local: takeLocalStep,
    Post: receive,
    Relay: receive,
    Submit: (state, { payload }) => sequence(state, payload),
  },
});

export function isSequencer({ setup }: Member): boolean {
  return setup.options.order === 'total' && setup.id === setup.processes[0];
}

const rule = rulesOver(({ setup }: Member) => setup.rules, {
  number: ['number', 'the message’s number at its sender'],
  last: ['number', 'the sender’s messages delivered here'],
  needs: ['list', 'what the sender had delivered, by member'],
  delivered: ['list', 'what is delivered here, by member', ({ delivered }) => delivered],
  position: ['number', 'the position from the sequencer'],
  count: ['number', 'all messages delivered here', ({ chat }) => chat.length],
});

export const fifoTurn = rule('fifo-turn', {
  says: 'It has its turn once all earlier messages of its sender are delivered.',
  source: KLEPPMANN,
  facts: ['number', 'last'],
  is: 'number <= last + 1',
});

export const causalTurn = rule('causal-turn', {
  says: 'It has its turn once all that its sender had delivered is delivered here too.',
  source: KLEPPMANN,
  facts: ['needs', 'delivered'],
  is: 'needs <= delivered',
});

export const totalTurn = rule('total-turn', {
  says: 'It has its turn once all messages with a lower position are delivered.',
  source: KLEPPMANN,
  facts: ['position', 'count'],
  is: 'position <= count + 1',
});

export const TURNS = [fifoTurn, causalTurn, totalTurn] as const;

function isDue(state: Member, post: Post): boolean {
  const { setup, delivered } = state;
  const { sender, number, position } = post;
  if (position !== undefined) return totalTurn(state, { position });
  if (setup.options.order === 'causal') return causalTurn(state, { needs: needsOf(setup, post) });
  const last = delivered[setup.processes.indexOf(sender)] ?? 0;
  return setup.options.order !== 'fifo' || fifoTurn(state, { number, last });
}

/** What a held message waits for, in words. Under a changed rule, no message need be missing. */
export function awaitedBy(state: Member, post: Post): string {
  const { setup, delivered, chat } = state;
  if (post.position !== undefined) return post.position > chat.length + 1 ? `#${chat.length + 1}` : 'its turn';
  if (awaitsLocalStep(state, post)) return `a message that ${post.sender} never sent`;
  const place = needsOf(setup, post).findIndex((needed, index) => needed > (delivered[index] ?? 0));
  return place < 0 ? 'its turn' : `message ${(delivered[place] ?? 0) + 1} of ${setup.processes[place]}`;
}

/** The vector counts a local step of its sender, which the member takes for a message that is still missing. */
export function awaitsLocalStep({ setup, delivered }: Member, post: Post): boolean {
  const place = setup.processes.indexOf(post.sender);
  return post.localSteps !== undefined && (needsOf(setup, post)[place] ?? 0) > (delivered[place] ?? 0);
}

/** How many messages of each member come before this one, in causal or FIFO order. */
function needsOf(setup: Member['setup'], { needs, sender, number }: Post): readonly number[] {
  return needs
    ? shiftOwnEntry(setup, needs, sender, -1)
    : setup.processes.map((id) => (id === sender ? number - 1 : 0));
}

/** The two conventions differ only in the sender's entry: Birman, Schiper and Stephenson increment it before sending. */
function shiftOwnEntry(
  { options, processes }: Member['setup'],
  vector: readonly number[],
  sender: ProcessId,
  by: 1 | -1,
): readonly number[] {
  if (options.vectors === 'kleppmann') return vector;
  return vector.map((count, index) => (processes[index] === sender ? count + by : count));
}

/** For a message without a name: `b1` is the first broadcast of the second member. */
function nextName({ setup, sent }: Member): string {
  return `${String.fromCharCode('a'.charCodeAt(0) + setup.processes.indexOf(setup.id))}${sent + 1}`;
}

function speak(state: Member, wish: Wish): Next {
  const { setup, wishes } = state;
  const line = lineFor(wish, setup.processes.indexOf(setup.id), setup.processes.length, wishes[wish]);
  return broadcast({ ...state, wishes: { ...wishes, [wish]: wishes[wish] + 1 } }, line);
}

function chatter(before: Member): Next {
  const { id, seed } = before.setup;
  const state = { ...before, chattered: before.chattered + 1 };
  const wish = drawWithin(seed, `${id}/wish/${state.chattered}`, [0, 1]) === 0 ? 'ask' : 'suggest';
  return after(pause(state), speak(state, wish));
}

function pause({ setup: { id, seed, options }, chattered }: Member): readonly Effect[] {
  return chattered < options.chatter
    ? [startTimer('chatter', drawWithin(seed, `${id}/pause/${chattered}`, PAUSE))]
    : [];
}

function reply(state: Member): Next {
  const [line, ...drafts] = state.drafts;
  if (line === undefined) return [state, []];
  return after(drafts.length > 0 ? [typing(state)] : [], broadcast({ ...state, drafts }, line));
}

export const ignoresLocalStep = rule('ignores-local', {
  says: 'The vector counts only messages, and no local steps.',
  source: KLEPPMANN,
  is: 'true',
});

function takeLocalStep(state: Member): Next {
  const { id, options } = state.setup;
  const isCounted = options.order === 'causal' && !ignoresLocalStep(state);
  return [isCounted ? { ...state, delivered: countedUp(state, id) } : state, [step('local', { isCounted })]];
}

function countedUp({ setup, delivered }: Member, id: ProcessId): readonly number[] {
  return delivered.map((count, index) => (setup.processes[index] === id ? count + 1 : count));
}

export const senderWaits = rule('sender-waits', {
  says: 'In total order, the sender too waits for the sequencer’s number.',
  source: KLEPPMANN,
  is: 'true',
});

function broadcast(before: Member, line: Line): Next {
  const { id, processes, options } = before.setup;
  const state = { ...before, sent: before.sent + 1 };
  const plain: Post = { ...line, sender: id, number: state.sent };
  const post = options.order === 'causal' ? withVector(state, plain) : plain;
  const told = step('broadcast', named(post));
  if (options.order !== 'total') return after([told, ...toOthers(state, 'Post', post)], accept(state, post));
  if (isSequencer(state)) return after([told], sequence(state, post));
  const submitted = [told, send(processes[0] ?? id, 'Submit', post)];
  return after(submitted, senderWaits(state) ? [state, []] : accept(state, post));
}

function withVector({ setup, delivered, chat }: Member, post: Post): Post {
  const localSteps = delivered.reduce((sum, count) => sum + count, 0) - chat.length;
  return { ...post, needs: shiftOwnEntry(setup, delivered, setup.id, 1), ...(localSteps > 0 && { localSteps }) };
}

/** The order in which messages reach the sequencer becomes the order of all. */
function sequence(state: Member, submitted: Post): Next {
  if (state.received.get(idOf(submitted))) return [state, []];
  const post = { ...submitted, position: state.chat.length + 1 };
  return after(toOthers(state, 'Post', post), accept(state, post));
}

export const ignoresCopy = rule('ignores-copy', {
  says: 'A member ignores a message that it has received before.',
  source: KLEPPMANN,
  is: 'true',
});

export const relays = rule('relays', {
  says: 'Except with best-effort or with relays turned off, it sends a new message on to all others.',
  source: KLEPPMANN,
  is: 'true',
});

/** The first copy is relayed, even if it must wait: the sender may have crashed before it reached everybody. */
function receive(state: Member, { payload: post }: Received): Next {
  const { options } = state.setup;
  if (state.received.get(idOf(post))) return ignoresCopy(state) ? [state, []] : deliver(state, post);
  const isRelayed = options.relay && options.order !== 'best-effort' && relays(state);
  return after(isRelayed ? toOthers(state, 'Relay', post) : [], accept(state, post));
}

function accept(before: Member, post: Post): Next {
  const state = { ...before, received: before.received.set(idOf(post), true) };
  if (isDue(state, post)) return release(deliver(state, post));
  const awaited = awaitedBy(state, post);
  return [{ ...state, queue: [...state.queue, post] }, [step('hold', { ...named(post), awaited })]];
}

/** One delivery can end the wait of others. */
function release([state, effects]: Next): Next {
  const post = state.queue.find((held) => isDue(state, held));
  if (post === undefined) return [state, effects];
  return release(after(effects, deliver({ ...state, queue: state.queue.filter((held) => held !== post) }, post)));
}

/** Hands the message to the chat. A question is answered by the member after its sender. */
function deliver(state: Member, post: Post): Next {
  const { id, processes } = state.setup;
  const place = processes.indexOf(post.sender);
  const next = { ...state, delivered: countedUp(state, post.sender), chat: state.chat.push(post) };
  const told = step('deliver', named(post));
  if (post.expects === undefined || processes[(place + 1) % processes.length] !== id) return [next, [told]];
  const drafts = [...state.drafts, { text: post.expects, replyTo: idOf(post) }];
  return [{ ...next, drafts }, drafts.length === 1 ? [told, typing(state)] : [told]];
}

function toOthers({ setup }: Member, type: 'Post' | 'Relay', post: Post): readonly Effect[] {
  return setup.processes.filter((to) => to !== setup.id).map((to) => send(to, type, post));
}

function typing({ setup }: Member): Effect {
  return startTimer('reply', setup.options.typing);
}

function named(post: Post): Named {
  return { id: idOf(post), text: post.text };
}

function after(earlier: readonly Effect[], [state, effects]: Next): Next {
  return [state, [...earlier, ...effects]];
}
