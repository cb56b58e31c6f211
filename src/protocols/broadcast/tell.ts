/** The moments of a chat: who says what, what is held back, and what each member reads. */

import {
  type MessageQuery,
  stateIn,
  statesIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
} from '../../core/sim/define.ts';
import { isSequencer, type Member, member } from './member.ts';
import { idOf, lacksQuestion, type Named, type Post, stepOf, stepsIn } from './messages.ts';

export function tell(event: TraceEvent, world: () => World, _: unknown, past: Trace): Telling | undefined {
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
      return state.queue.some((post) => idOf(post) === detail.id) ? ofHold(who, step.detail, world()) : undefined;
    case 'deliver':
      if (
        stepsIn('deliver', past, { process: who, events: event.id }).some(
          (one) => one.detail.id === detail.id && one.detail.text === detail.text,
        )
      )
        return {
          text: `${who} delivers "${detail.text}" again.`,
          title: 'Delivered again',
          weight: 'harm',
          focus: { effects: false },
        };
      return ofDelivery(
        state,
        detail,
        event.cause !== undefined &&
          past.word(event.cause) === 'Relay' &&
          idOf(Object(past.extra(event.cause))) === detail.id,
      );
  }
}

function copiesOf(id: string | undefined, to: string): MessageQuery {
  return { type: 'Post', to, where: (post: Post) => idOf(post) === id };
}

function ofHold(who: string, { text, awaited }: Named & { readonly awaited: string }, world: World): Telling {
  const first = statesIn(member, world)
    .flatMap(({ chat }) => chat.slice(0))
    .find(({ position, number, sender }) => awaited === `#${position}` || awaited === `message ${number} of ${sender}`);
  const fault = `${first ? `"${first.text}"` : awaited} must be delivered first`;
  return {
    text: `${who} receives "${text}" but holds it back: ${fault}.`,
    title: `${who} holds ${text}`,
    weight: 'key',
    phrases: { now: 'holds it back', fault },
    focus: { chain: 1, effects: false, missing: copiesOf(first && idOf(first), who) },
  };
}

function ofDelivery(state: Member, { id, text }: Named, isRelayed: boolean): Telling {
  const who = state.setup.id;
  const chat = state.chat.slice(0);
  const place = chat.findLastIndex((post) => idOf(post) === id);
  const post = chat[place];
  const before = chat[place - 1];
  if (post !== undefined && lacksQuestion(chat, place))
    return {
      text: `${who} delivers the reply "${text}" but its chat lacks the question.`,
      title: 'The reply is first',
      weight: 'harm',
      phrases: { now: `the reply "${text}"`, fault: 'lacks the question' },
      focus: {
        effects: false,
        also: [{ ...copiesOf(post.replyTo, who), to: [post.sender, who] }],
        missing: copiesOf(post.replyTo, who),
      },
    };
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
    return { ...told, text: `${who} delivers the question "${text}" only now, after its reply.` };
  if (before !== undefined)
    return {
      ...told,
      text: `${who} delivers "${text}" after "${before.text}" in the chat.${isRelayed ? ' It came through a relay.' : ''}`,
    };
  return isRelayed
    ? {
        ...told,
        text: `${who} gets "${text}" through a relay, and delivers it to the chat.`,
        weight: 'key',
        focus: { effects: false, missing: copiesOf(id, who), key: 'Relay' },
      }
    : { ...told, text: `${who} delivers "${text}" to the chat.` };
}
