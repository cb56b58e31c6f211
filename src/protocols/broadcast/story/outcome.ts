/** How a chat ends. */
import { say, type Words } from '#say';
import { count, type EndedRun, type OutcomeTelling, type Risk, stateIn, statesIn, type World } from '../../toolkit.ts';
import { awaitsLocalStep, type Member, member, TURNS } from '../algorithm/member.ts';
import { idOf, lacksQuestion, lastSent, type Post, stepsIn } from '../algorithm/messages.ts';
import { ORDER_TITLES, type Order } from '../algorithm/options.ts';
import { lostCopy, replyFirst } from '../claims/claims.ts';
import { deliveriesIn, orderNotes } from './deliveries.ts';

export function outcome(world: World, run: EndedRun): OutcomeTelling {
  const members = statesIn(member, world);
  if (run.trace.steps('broadcast').length === 0) return { result: 'open', text: 'Nobody has broadcast a message.' };
  const found = [
    ...members.map((state) => forgotten(state, run)),
    ...members.map(misread),
    ...members.flatMap((first, place) => members.slice(place + 1).map((other) => differing(first, other, run))),
    missing(world, run),
  ];
  const survivors = members.filter((_, lane) => world.processes[lane]?.status !== 'crashed');
  const risk = riskIn(members, survivors);
  const toleratesFlaws = members.every(({ setup }) =>
    run.scenario.flaws.every((flaw) => isUnused(flaw, setup.options.order)),
  );
  return (
    found.find(Boolean) ?? { result: 'fine', text: tellAgreement(survivors, members.length), risk, toleratesFlaws }
  );
}

/** The order does not use the rule that the flaw leaves out. */
function isUnused(flaw: string, order: Order): boolean {
  if (flaw === 'own-message-first') return order !== 'total';
  return flaw === 'deliver-at-once' && (order === 'best-effort' || order === 'reliable');
}

/** Only a third member can get a reply before its question. */
function readsOthersReply({ setup: { id }, chat }: Member): boolean {
  const posts = chat.slice(0).filter(({ sender }) => sender !== id);
  return posts.some(({ replyTo }) => posts.some((question) => idOf(question) === replyTo));
}

/** Concurrent messages in different orders are the known limit of causal order, and no luck. */
function riskIn(members: readonly Member[], survivors: readonly Member[]): Risk | undefined {
  const [first] = members;
  if (first === undefined || members.length < 3) return undefined;
  const { order, relay } = first.setup.options;
  if (order !== 'causal' && order !== 'total' && members.some(readsOthersReply))
    return {
      text: say`In ${ORDER_TITLES[order]}, a member can read a reply before its question.`,
      damage: replyFirst.id,
    };
  const canDisagree = survivors.length > 1 && survivors.some(({ chat }) => chat.length > 0);
  return canDisagree && (order === 'best-effort' || !relay)
    ? { text: 'Without relays, a member misses a message if its one copy is lost.', damage: lostCopy.id }
    : undefined;
}

function tellAgreement([first, ...others]: readonly Member[], all: number): Words {
  if (!first?.chat.length)
    return 'No surviving member has read a message. A crashed sender’s message may reach nobody.';
  if (others.length === 0)
    return say`Only ${first.setup.id} is left, and has read ${count(first.chat.length, 'message')}.`;
  return say`All ${others.length + 1 < all ? 'surviving ' : ''}members have read the same messages in the same order.`;
}

function forgotten({ setup: { id }, chat }: Member, { trace }: EndedRun): OutcomeTelling | undefined {
  const lost = stepsIn('deliver', trace, { process: id }).length - chat.length;
  return lost > 0
    ? { result: 'allowed', text: say`The disk of ${id} was lost, and with it ${count(lost, 'message')} of the chat.` }
    : undefined;
}

function harm({ setup }: Member, text: Words, allowedBy: readonly Order[]): OutcomeTelling {
  const { order } = setup.options;
  return {
    result: 'allowed',
    text: allowedBy.includes(order) ? say`${text} That is allowed in ${ORDER_TITLES[order]}.` : text,
    assumes: TURNS,
    plain: text,
  };
}

export function misread(state: Member): OutcomeTelling | undefined {
  const who = state.setup.id;
  const chat = state.chat.slice(0);
  for (const [place, post] of chat.entries()) {
    const earlier = chat.slice(0, place).find(({ sender, number }) => sender === post.sender && number >= post.number);
    if (earlier?.number === post.number) return harm(state, say`${who} read "${post.text}" more than once.`, []);
    if (earlier) {
      const text = say`${who} read "${earlier.text}" before "${post.text}", which ${post.sender} sent first.`;
      return harm(state, text, ['best-effort', 'reliable', 'total']);
    }
    if (!lacksQuestion(chat, place)) continue;
    const when = chat.some((one) => idOf(one) === post.replyTo) ? 'before' : 'without';
    return harm(state, say`${who} read the reply "${post.text}" ${when} its question.`, [
      'best-effort',
      'reliable',
      'fifo',
    ]);
  }
  return undefined;
}

/** The account tells a missing delivery, unless it breaks a claim. */
function missing(world: World, { trace, verdicts }: EndedRun): OutcomeTelling | undefined {
  const due = deliveriesIn(world, trace).find(({ until }) => until === undefined);
  if (due === undefined) return undefined;
  const { id, reader, text, isRead } = due;
  const state = stateIn(member, world, reader);
  const isUnrelayed = isRead && !state?.received.get(id) && !lastSent('Relay', trace);
  const held = state?.queue.find((post) => idOf(post) === id && awaitsLocalStep(state, post));
  const lack = held
    ? say`<fault>${reader} still holds "${text}" back</fault>, and waits for a message that ${held.sender} never sent.`
    : say`<fault>${reader} has not read</fault> "${text}"${isRead ? say`, although another member has` : ''}.`;
  return {
    result: verdicts.some(({ holds }) => holds === false) ? 'allowed' : 'open',
    text: say`${lack}${isUnrelayed ? say` The direct copy did not arrive, and nobody relays the message.` : ''}`,
    isKey: true,
    focus: {
      missing: { type: isRead ? 'Post' : 'Submit', to: isRead ? reader : trace.lanes },
      also: isRead ? [{ type: 'Post', where: (post: Post) => idOf(post) === id }] : [],
    },
  };
}

/** Compares the order of the messages that both have read. */
function differing(first: Member, other: Member, { trace }: EndedRun): OutcomeTelling | undefined {
  const shared = (one: Member, peer: Member) => {
    const known = new Set(peer.chat.slice(0).map(idOf));
    return one.chat.slice(0).filter((post) => known.delete(idOf(post)));
  };
  const ours = shared(first, other);
  const theirs = shared(other, first);
  const ids = theirs.map(idOf);
  const place = ours.findIndex((post, index) => idOf(post) !== ids[index]);
  if (place < 0) return undefined;
  const posts = [ours, theirs].flatMap((chat) => chat[place] ?? []);
  const settled = say`${first.setup.id} delivered "${ours[place]?.text}" before "${theirs[place]?.text}"`;
  const to = [first.setup.id, other.setup.id];
  return {
    ...harm(first, say`<settled>${settled}</settled>, and <fault>${other.setup.id} the other way round</fault>.`, [
      'best-effort',
      'reliable',
      'fifo',
      'causal',
    ]),
    isKey: true,
    focus: {
      also: posts.map((post) => ({ type: 'Post', to, where: (one: Post) => idOf(one) === idOf(post) })),
      notes: orderNotes(trace, first.setup.id, other.setup.id, posts),
    },
  };
}
