/** A stand-in keeps writes for replicas that a client could not reach, and hands them over (DeCandia et al. 2007, §4.6). */
import { cancelTimer, type Effect, type Reaction, reducer, startTimer } from '../../toolkit.ts';
import { isNewer, newestOf } from './entry.ts';
import { type Hint, type Of, type QuorumEvent, send, step } from './messages.ts';
import type { QuorumInput, Settings } from './options.ts';

export interface StandIn extends Pick<Settings, 'options'> {
  /** At most one for each replica and key. */
  readonly hints: readonly Hint[];
}

export const standIn = reducer<StandIn, QuorumEvent | { readonly type: 'handoff' }>({
  id: 'stand-in',
  create: ({ options }: QuorumInput) => ({ options, hints: [] }),
  start: (state) => [state, nextHandoff(state)],
  on: {
    Read(state, { from, payload: { key, ...request } }) {
      const entry = newestOf(state.hints.map((one) => one.entry).filter((one) => one.key === key));
      return [state, [send(from, 'Value', { ...request, entry })]];
    },
    Write: keep,
    handoff: (state) => [
      state,
      [...state.hints.map(({ hint, entry }) => send(hint, 'Handoff', { entry })), ...nextHandoff(state)],
    ],
    HandoffAck: release,
  },
});

function nextHandoff({ hints, options }: StandIn): readonly Effect[] {
  return hints.length === 0 ? [] : [startTimer('handoff', options.handoffEvery)];
}

function keep(state: StandIn, { from, payload: { request, hint, entry } }: Of<'Write'>): Reaction<StandIn> {
  if (hint === undefined) return [state, []];
  const ack = send(from, 'Ack', { request, hint });
  const held = state.hints.find((one) => one.hint === hint && one.entry.key === entry.key);
  if (!isNewer(entry, held?.entry)) return [state, [ack]];
  const next = { ...state, hints: [...state.hints.filter((one) => one !== held), { hint, entry }] };
  return [next, [step('hint', { hint, entry }), ack, ...(state.hints.length === 0 ? nextHandoff(next) : [])]];
}

/** A newer write that came during the handoff stays. */
function release(state: StandIn, { from, payload: { entry } }: Of<'HandoffAck'>): Reaction<StandIn> {
  const held = state.hints.find((one) => one.hint === from && one.entry.key === entry.key);
  if (held === undefined || isNewer(held.entry, entry)) return [state, []];
  const hints = state.hints.filter((one) => one !== held);
  return [{ ...state, hints }, [step('handed-off', held), ...(hints.length === 0 ? [cancelTimer('handoff')] : [])]];
}
