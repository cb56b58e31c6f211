/** The moments of a chat: who says what, what is held back, and what each member reads. */
import { say, type Words } from '#say';
import type { AtArrival, AtStep, MessageQuery, Occasion, ProcessId, Telling } from '../../toolkit.ts';
import { joined, narration, stateIn, statesIn } from '../../toolkit.ts';
import {
  awaitsLocalStep,
  causalTurn,
  fifoTurn,
  ignoresCopy,
  ignoresLocalStep,
  member,
  TURNS,
  totalTurn,
} from '../algorithm/member.ts';
import {
  type Held,
  idOf,
  type Local,
  lacksQuestion,
  lastStep,
  type messages,
  type Named,
  type Post,
  payloadAt,
  type steps,
} from '../algorithm/messages.ts';
import type { Order } from '../algorithm/options.ts';
import { deliveriesOf, orderNotes } from './deliveries.ts';

const WHY_UNORDERED: Readonly<Partial<Record<Order, string>>> = {
  'best-effort': 'Best-effort broadcast promises no order.',
  reliable: 'Relays make a broadcast reliable, but do not order it.',
  fifo: 'FIFO broadcast orders only the messages of one sender.',
};

/** A delivery, with the member's chat up to it. */
interface AtDelivery extends Occasion {
  readonly post: Post;
  readonly earlier: readonly Post[];
  readonly order: Order;
  readonly isRelayed: boolean;
}

export const tell = narration<typeof messages, typeof steps>({
  arrivals: { Relay: ofCopy },
  steps: { broadcast: ofSubmission, hold: ofHold, deliver: ofDelivery, local: ofLocalStep },
});

function ofSubmission({ who, detail: { text }, scenario }: AtStep<Named>): Telling | undefined {
  if (scenario.options.order !== 'total' || who === scenario.processes[0]) return undefined;
  return {
    text: say`${who} submits "${text}" to the sequencer, to get a position for it.`,
    title: `${who} submits ${text}`,
  };
}

function ofLocalStep({ who, detail: { isCounted }, decided }: AtStep<Local>): Telling {
  const vector = isCounted ? say`, but <fault>its vector counts it</fault>` : say`, and its vector does not count it`;
  return {
    text: say`${who} takes a <now>local step</now>. That sends no message${decided(ignoresLocalStep) ? vector : ''}.`,
    title: 'A local step',
    weight: isCounted ? 'key' : 'turn',
    rule: ignoresLocalStep,
    despite: [ignoresLocalStep],
  };
}

function ofCopy({ who, payload, decided }: AtArrival<Post>): Telling | undefined {
  if (!decided(ignoresCopy)?.result) return undefined;
  const text = say`${who} gets "${payload.text}" again through a relay, and ignores this copy.`;
  return { text, title: 'A copy is ignored', weight: 'detail', focus: { chain: 1 } };
}

function ofHold({ who, detail: { id, text, awaited }, scenario, world }: AtStep<Held>): Telling | undefined {
  const state = stateIn(member, world(), who);
  const held = state?.queue.find((post) => idOf(post) === id);
  // After a pause, the awaited message can follow in the same instant.
  if (state === undefined || held === undefined) return undefined;
  if (awaitsLocalStep(state, held)) return ofNeedlessHold(who, held);
  const first = statesIn(member, world())
    .flatMap(({ chat }) => chat.slice(0))
    .find(({ position, number, sender }) => awaited === `#${position}` || awaited === `message ${number} of ${sender}`);
  const fault = say`${first ? `"${first.text}"` : awaited} must be delivered first`;
  const [rule, why] = held.position
    ? [totalTurn, say`${scenario.processes[0]}, the sequencer, numbered them in that order`]
    : held.needs
      ? [causalTurn, say`The vector [${held.needs}] says that ${held.sender} had seen it`]
      : [fifoTurn, say`${held.sender} sent it first, and FIFO broadcast keeps that order`];
  const missing = copiesOf(first && idOf(first), who);
  return {
    text: say`${who} receives "${text}" but <now>holds it back</now>: <fault>${fault}</fault>. ${why}.`,
    plain: say`${who} holds "${text}" back.`,
    title: `${who} holds ${text}`,
    why: say`${fault}.`,
    weight: 'key',
    focus: { chain: 1, effects: false, missing, also: held.needs && [{ ...missing, to: [held.sender, who] }] },
    rule,
  };
}

function ofNeedlessHold(who: ProcessId, { text, sender, needs = [] }: Post): Telling {
  const fault = say`waits for a message that ${sender} never sent`;
  const why = say`The vector [${needs}] counts a local step of ${sender} as a message.`;
  return {
    text: say`${who} <now>holds "${text}" back</now>, and <fault>${fault}</fault>. ${why}`,
    plain: say`${who} holds "${text}" back.`,
    title: `${who} holds ${text}`,
    why,
    weight: 'harm',
    focus: { chain: 1, effects: false },
    rule: causalTurn,
  };
}

function ofDelivery(step: AtStep<Named>): Telling | undefined {
  const { who, event, detail, past, world } = step;
  const state = stateIn(member, world(), who);
  const chat = state?.chat.slice(0) ?? [];
  const post = chat.findLast((one) => idOf(one) === detail.id);
  if (state === undefined || post === undefined) return undefined;
  const relay = payloadAt('Relay', past, event.cause ?? event.id);
  const isRelayed = relay !== undefined && idOf(relay) === detail.id;
  const at = {
    ...step,
    post,
    earlier: chat.slice(0, chat.lastIndexOf(post)),
    order: state.setup.options.order,
    isRelayed,
  };
  return ofRepetition(at) ?? ofEarlyReply(at) ?? ofOvertaking(at) ?? ofOwnFirst(at) ?? ofReading(at);
}

function ofRepetition({ who, post, isRelayed, past, decided }: AtDelivery): Telling | undefined {
  if (!decided(ignoresCopy)?.departs) return undefined;
  const notes = deliveriesOf(past, who, [post]).map(({ id }) => ({ event: id, words: '', tone: 'now' }) as const);
  return {
    text: say`${who} gets another copy${isRelayed ? say` through a relay` : ''}, does not recognize it, and <fault>delivers "${post.text}" again</fault>.`,
    title: 'Delivered again',
    weight: 'harm',
    focus: { effects: false, also: [copiesOf(idOf(post), who)], notes: notes.slice(0, 1) },
  };
}

function ofEarlyReply(at: AtDelivery): Telling | undefined {
  const { who, post, earlier, order } = at;
  if (!lacksQuestion([...earlier, post], earlier.length)) return undefined;
  const missing = copiesOf(post.replyTo, who);
  const relays = order === 'reliable' ? [{ ...missing, type: 'Relay' }] : [];
  return {
    ...unordered(
      at,
      say`${who} delivers <now>the reply "${post.text}"</now> but still <fault>lacks the question</fault>.`,
    ),
    title: 'The reply is first',
    weight: 'harm',
    focus: { effects: false, missing, also: [{ ...missing, to: [post.sender, who] }, ...relays] },
  };
}

function ofOvertaking(at: AtDelivery): Telling | undefined {
  const { who, post, earlier, past } = at;
  const previous = idOf({ ...post, number: post.number - 1 });
  if (post.number === 1 || earlier.some((one) => idOf(one) === previous)) return undefined;
  const fault = say`still lacks "${lastStep('broadcast', past, ({ detail }) => detail.id === previous)?.detail.text}"`;
  return {
    ...unordered(
      at,
      say`${who} <now>delivers "${post.text}"</now> but <fault>${fault}</fault>, which ${post.sender} sent first.`,
    ),
    title: 'Out of order',
    weight: 'harm',
    focus: { chain: 1, effects: false, missing: copiesOf(previous, who) },
  };
}

function unordered({ order, decided }: AtDelivery, plain: Words): Telling {
  const why = TURNS.some((rule) => decided<unknown, boolean>(rule)?.departs)
    ? 'No queue holds it back.'
    : WHY_UNORDERED[order];
  return { text: joined([plain, why]), plain, assumes: TURNS };
}

/** A numbered message follows one that the member delivered without a number, and the sequencer has them reversed. */
function ofOwnFirst({ who, post, earlier, scenario, past }: AtDelivery): Telling | undefined {
  const own = earlier.at(-1);
  if (own === undefined || own.position !== undefined || post.position === undefined) return undefined;
  const [sequencer = ''] = scenario.processes;
  const [first, second] = deliveriesOf(past, sequencer, [own, post]);
  if (first?.detail.id !== idOf(post) || second === undefined) return undefined;
  const fault = say`delivered "${own.text}" without waiting for its number`;
  return {
    text: say`${who} <fault>${fault}</fault>. ${sequencer}, the sequencer, <settled>put "${post.text}" first</settled>, so their chats differ.`,
    title: 'The chats differ',
    weight: 'harm',
    focus: { chain: 1, effects: false, notes: orderNotes(past, sequencer, who, [own, post]) },
  };
}

function ofReading({ who, post, earlier, isRelayed, scenario }: AtDelivery): Telling {
  const { text, sender, position } = post;
  if (position !== undefined && who === scenario.processes[0] && !isRelayed)
    return {
      text: say`${who}, the sequencer, gives "${text}" position ${position} and sends it to all.`,
      title: `${text} is #${position}`,
      assumes: [totalTurn],
    };
  if (sender === who && position === undefined && !isRelayed) {
    return {
      text: say`${who} <now>broadcasts "${text}"</now> and delivers it at once.`,
      title: `${who} says ${text}`,
      assumes: TURNS,
    };
  }
  const reading = {
    despite: TURNS,
    title: `${who} reads ${text}`,
    focus: { effects: false },
  };
  const before = earlier.at(-1);
  if (before !== undefined || !isRelayed) {
    const place = before ? say`after ${before.replyTo === idOf(post) ? 'its reply ' : ''}"${before.text}" in` : 'to';
    return {
      ...reading,
      text: say`${who} delivers <now>"${text}"</now> ${place} the chat.${isRelayed ? say` It came through a relay.` : ''}`,
    };
  }
  const missing = copiesOf(idOf(post), who);
  return {
    ...reading,
    text: say`The direct copy has not reached ${who}. But every member passes on what it receives, so ${who} gets <now>"${text}"</now> through a relay.`,
    weight: 'key',
    focus: { effects: false, missing, also: [{ ...missing, to: undefined }], key: 'Relay' },
  };
}

function copiesOf(id: string | undefined, to: ProcessId): MessageQuery {
  return { type: 'Post', to, where: (post: Post) => idOf(post) === id };
}
