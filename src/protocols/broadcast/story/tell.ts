/** The moments of a chat: who says what, what is held back, and what each member reads. */

import { joined } from '../../../core/base/words.ts';
import {
  type MessageQuery,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../../core/sim/define.ts';
import { isSequencer, type Member, member } from '../algorithm/member.ts';
import { idOf, lacksQuestion, type Named, type Post, payloadAt, stepOf, stepsIn } from '../algorithm/messages.ts';
import type { Order } from '../algorithm/options.ts';
import { deliveriesOf, orderNotes } from './deliveries.ts';

export function tell(event: TraceEvent, world: () => World, _: unknown, past: Trace): Telling | undefined {
  if (event.kind === 'receive') return ofCopy(event.id, event.process ?? '', past);
  const step = stepOf(event);
  const state = step && stateIn(member, world(), step.process);
  if (step === undefined || state === undefined) return undefined;
  const { process: who, detail } = step;
  switch (step.name) {
    case 'broadcast':
      return state.setup.options.order === 'total' && !isSequencer(state)
        ? {
            text: `${who} submits "${detail.text}" to the sequencer, to get a position for it.`,
            title: `${who} submits ${detail.text}`,
          }
        : undefined;
    case 'hold':
      // After a pause, the awaited message can follow in the same instant.
      return state.queue.some((post) => idOf(post) === detail.id) ? ofHold(state, step.detail, world()) : undefined;
    case 'deliver': {
      const isRelayed =
        event.cause !== undefined &&
        past.word(event.cause) === 'Relay' &&
        idOf(Object(past.extra(event.cause))) === detail.id;
      const first = stepsIn('deliver', past, { process: who, events: event.id }).find(
        (one) => one.detail.id === detail.id && one.detail.text === detail.text,
      );
      if (first === undefined) return ofWrongOrder(state, detail, past) ?? ofDelivery(state, detail, isRelayed);
      const fault = `delivers "${detail.text}" again`;
      return {
        text: `${who} gets another copy${isRelayed ? ' through a relay' : ''}, does not recognize it, and ${fault}.`,
        title: 'Delivered again',
        weight: 'harm',
        phrases: { fault },
        focus: {
          effects: false,
          also: [copiesOf(detail.id, who)],
          notes: [{ event: first.id, words: '', tone: 'now' }],
        },
      };
    }
  }
}

/** If the member delivers the copy after all, that step outweighs this sentence. */
function ofCopy(event: number, who: string, past: Trace): Telling | undefined {
  const post = payloadAt('Relay', past, event);
  if (!post || !stepsIn('deliver', past, { process: who, latest: 1 }).some(({ detail }) => detail.id === idOf(post)))
    return undefined;
  return {
    text: `${who} gets "${post.text}" again through a relay, and ignores this copy.`,
    title: 'A copy is ignored',
    weight: 'detail',
    focus: { chain: 1 },
  };
}

function copiesOf(id: string | undefined, to: string): MessageQuery {
  return { type: 'Post', to, where: (post: Post) => idOf(post) === id };
}

function ofHold(
  { setup, queue }: Member,
  { id, text, awaited }: Named & { readonly awaited: string },
  world: World,
): Telling {
  const who = setup.id;
  const held = queue.find((post) => idOf(post) === id);
  const first = statesIn(member, world)
    .flatMap(({ chat }) => chat.slice(0))
    .find(({ position, number, sender }) => awaited === `#${position}` || awaited === `message ${number} of ${sender}`);
  const fault = `${first ? `"${first.text}"` : awaited} must be delivered first`;
  const why = held?.position
    ? `${setup.processes[0]}, the sequencer, numbered them in that order`
    : held?.needs
      ? `The vector [${held.needs}] says that ${held.sender} had seen it`
      : `${held?.sender} sent it first, and FIFO broadcast keeps that order`;
  const missing = copiesOf(first && idOf(first), who);
  return {
    text: `${who} receives "${text}" but holds it back: ${fault}. ${why}.`,
    title: `${who} holds ${text}`,
    weight: 'key',
    phrases: { now: 'holds it back', fault },
    focus: { chain: 1, effects: false, missing, also: held?.needs && [{ ...missing, to: [held.sender, who] }] },
  };
}

const WHY_UNORDERED: Readonly<Record<Order, string>> = {
  'best-effort': 'Best-effort broadcast promises no order.',
  reliable: 'Relays make a broadcast reliable, but do not order it.',
  fifo: 'FIFO broadcast orders only the messages of one sender.',
  causal: '',
  total: '',
};

function ofWrongOrder({ setup, chat: all }: Member, { id, text }: Named, past: Trace): Telling | undefined {
  const who = setup.id;
  const chat = all.slice(0);
  const place = chat.findLastIndex((post) => idOf(post) === id);
  const post = chat[place];
  if (post === undefined) return undefined;
  const why = setup.flaws.includes('deliver-at-once') ? 'No queue holds it back.' : WHY_UNORDERED[setup.options.order];
  if (lacksQuestion(chat, place)) {
    const missing = copiesOf(post.replyTo, who);
    return {
      text: joined([`${who} delivers the reply "${text}" but still lacks the question.`, why]),
      title: 'The reply is first',
      weight: 'harm',
      phrases: { now: `the reply "${text}"`, fault: 'lacks the question' },
      focus: {
        effects: false,
        missing,
        also: [
          { ...missing, to: [post.sender, who] },
          ...(setup.options.order === 'reliable' ? [{ ...missing, type: 'Relay' }] : []),
        ],
      },
    };
  }
  const previous = idOf({ ...post, number: post.number - 1 });
  const skipped = chat.slice(0, place).some((one) => idOf(one) === previous)
    ? undefined
    : stepsIn('broadcast', past, { process: post.sender }).findLast(({ detail }) => detail.id === previous)?.detail;
  if (skipped === undefined) return ofOwnFirst(setup, chat[place - 1], post, past);
  const fault = `still lacks "${skipped.text}"`;
  return {
    text: joined([`${who} delivers "${text}" but ${fault}, which ${post.sender} sent first.`, why]),
    title: 'Out of order',
    weight: 'harm',
    phrases: { now: `delivers "${text}"`, fault },
    focus: { chain: 1, effects: false, missing: copiesOf(previous, who) },
  };
}

/** A numbered message follows one that the member delivered without a number, and the sequencer has them reversed. */
function ofOwnFirst(
  { id: who, processes: [sequencer = ''] }: Member['setup'],
  own: Post | undefined,
  post: Post,
  past: Trace,
): Telling | undefined {
  if (own === undefined || own.position !== undefined || post.position === undefined) return undefined;
  const [first, second] = deliveriesOf(past, sequencer, [own, post]);
  if (first?.detail.id !== idOf(post) || second === undefined) return undefined;
  const fault = `delivered "${own.text}" without waiting for its number`;
  const settled = `put "${post.text}" first`;
  return {
    text: `${who} ${fault}. ${sequencer}, the sequencer, ${settled}, so their chats differ.`,
    title: 'The chats differ',
    weight: 'harm',
    phrases: { fault, settled },
    focus: { chain: 1, effects: false, notes: orderNotes(past, sequencer, who, [own, post]) },
  };
}

function ofDelivery(state: Member, { id, text }: Named, isRelayed: boolean): Telling {
  const who = state.setup.id;
  const chat = state.chat.slice(0);
  const place = chat.findLastIndex((post) => idOf(post) === id);
  const post = chat[place];
  const before = chat[place - 1];
  if (isSequencer(state) && !isRelayed)
    return {
      text: `${who}, the sequencer, gives "${text}" position ${post?.position} and sends it to all.`,
      title: `${text} is #${post?.position}`,
    };
  if (post?.sender === who && post.position === undefined && !isRelayed)
    return {
      text: `${who} broadcasts "${text}" and delivers it at once.`,
      title: `${who} says ${text}`,
      phrases: { now: `broadcasts "${text}"` },
    };
  const told = { title: `${who} reads ${text}`, phrases: { now: `"${text}"` }, focus: { effects: false } };
  if (before?.replyTo === id)
    return {
      ...told,
      text: `${who} delivers the question "${text}" only now, after its reply.${isRelayed ? ' It came through a relay.' : ''}`,
    };
  if (before !== undefined)
    return {
      ...told,
      text: `${who} delivers "${text}" after "${before.text}" in the chat.${isRelayed ? ' It came through a relay.' : ''}`,
    };
  return isRelayed
    ? {
        ...told,
        text: `The direct copy has not reached ${who}. But every member passes on what it receives, so ${who} gets "${text}" through a relay.`,
        weight: 'key',
        focus: {
          effects: false,
          missing: copiesOf(id, who),
          also: [{ ...copiesOf(id, who), to: undefined }],
          key: 'Relay',
        },
      }
    : { ...told, text: `${who} delivers "${text}" to the chat.` };
}
