/** Why two nodes are inside at once. */
import { eventsOfKind, type FocusSpec, type Trace } from '../../../core/sim/define.ts';
import { fateOf, findMessages } from '../../../story/find-messages.ts';
import { coordinatorOf } from '../algorithm/central.ts';
import { type Stamped, stepsIn } from '../algorithm/messages.ts';
import type { Node } from '../algorithm/state.ts';

/** `state` has just entered, and `other` was inside before. */
export function causeOfClash(
  state: Node,
  other: Node,
  past: Trace,
): { readonly text: string; readonly focus: FocusSpec } | undefined {
  const { id, timestamp, flaws, options } = state;
  const both = [id, other.id];
  const only = (...also: NonNullable<FocusSpec['also']>) => ({ chain: 0, effects: false, also });
  const restart = harmOfRestart(state, past);
  if (restart !== undefined) {
    const type = ['Grant', 'Token'];
    return {
      text: `${coordinatorOf(state)} restarted and ${restart.words}. So ${other.id} and ${id} each have a ${options.algorithm === 'central' ? 'grant' : 'token'}`,
      focus: only({ type, to: other.id }, { type, to: id }),
    };
  }
  if (options.algorithm === 'central' || options.algorithm === 'token-ring') return undefined;
  if (flaws.includes('no-tie-break') && timestamp === other.timestamp) {
    const replies = { type: 'Reply', from: both, to: both };
    return {
      text: `${other.id} and ${id} both ask with timestamp ${timestamp}. Nothing breaks the tie, so neither waits for the other`,
      focus: { ...only({ ...replies, type: 'Request' }, replies), fault: replies },
    };
  }
  const link = { from: id, to: other.id };
  const request = { ...link, type: 'Request', where: (one: Stamped) => one.timestamp === timestamp };
  const reply = { ...link, type: 'Reply' };
  const [asked = Infinity] = findMessages(past, request);
  const [replied = -1] = findMessages(past, reply);
  const [entry] = stepsIn('enter', past, { process: other.id, latest: 1 });
  if (asked > replied || entry === undefined || (fateOf(past, asked) ?? Infinity) < entry.id) return undefined;
  return {
    text: `The reply of ${id} overtook its request, so ${other.id} entered without knowing of that request. Now ${id} enters`,
    focus: { ...only(request, reply), fault: request },
  };
}

/** What the last node, which coordinates or makes the token, did wrong at its latest restart. */
export function harmOfRestart(state: Node, trace: Trace): { readonly at: number; readonly words: string } | undefined {
  const { flaws, options } = state;
  const restart = eventsOfKind(trace, 'restart').findLast((id) => trace.lanes[trace.lane(id)] === coordinatorOf(state));
  if (restart === undefined) return undefined;
  const at = trace.at(restart);
  if (options.algorithm === 'central' && flaws.includes('forget-queue')) return { at, words: 'forgot its queue' };
  return options.algorithm === 'token-ring' && flaws.includes('second-token')
    ? { at, words: 'made a new token' }
    : undefined;
}
