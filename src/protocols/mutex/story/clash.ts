/** Why two nodes are inside at once. */
import { say } from '#say';
import type { MessageQuery, Occasion, Telling } from '../../toolkit.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { inOrder } from '../algorithm/lamport.ts';
import { lastReceived, lastSent, lastStep, type Stamped } from '../algorithm/messages.ts';
import { goesFirst, keepsQueue, type Node, oneToken } from '../algorithm/state.ts';

type Cause = Pick<Telling, 'text' | 'focus' | 'rule'>;

/** `state` has just entered, and `other` was inside before. */
export function causeOfClash(at: Occasion, state: Node, other: Node): Cause | undefined {
  const { who, departed } = at;
  const last = coordinatorOf(state);
  const { algorithm } = state.options;
  if (algorithm === 'central' || algorithm === 'token-ring') {
    const [rule, mistake, type] =
      algorithm === 'central' ? [keepsQueue, 'forgot its queue', 'Grant'] : [oneToken, say`made a new token`, 'Token'];
    const text = say`${last} restarted and ${mistake}. So ${other.id} and ${who} each have a ${type.toLowerCase()}`;
    return departed(rule, last) && { text, focus: only([other.id, who].map((to) => ({ type, to }))) };
  }
  if (state.timestamp !== other.timestamp || !departed(goesFirst)) return ofOvertaking(at, state, other);
  const replies = { type: 'Reply', from: [who, other.id], to: [who, other.id] };
  return {
    text: say`${other.id} and ${who} both ask with timestamp ${state.timestamp}. Nothing breaks the tie, so neither waits for the other`,
    focus: only([{ ...replies, type: 'Request' }, replies], replies),
    rule: goesFirst,
  };
}

function ofOvertaking({ who, past, departed }: Occasion, { timestamp }: Node, other: Node): Cause | undefined {
  const link = { from: who, to: other.id };
  const isOnLink = ({ from, to }: typeof link) => from === who && to === other.id;
  const request = lastSent('Request', past, isOnLink);
  const reply = lastSent('Reply', past, isOnLink);
  const entry = lastStep('enter', past, ({ process }) => process === other.id);
  if (!request || !reply || !entry || request.send > reply.send || !departed(inOrder, other.id)) return undefined;
  if (lastReceived('Request', past.prefix(entry.id), ({ send }) => send === request.send)) return undefined;
  const slow = { ...link, type: 'Request', where: (one: Stamped) => one.timestamp === timestamp };
  return {
    text: say`The reply of ${who} overtook its request, so ${other.id} entered without knowing of that request. Now ${who} enters`,
    focus: only([slow, { ...link, type: 'Reply' }], slow),
  };
}

function only(also: readonly MessageQuery[], fault?: MessageQuery): Cause['focus'] {
  return { chain: 0, effects: false, also, fault };
}
