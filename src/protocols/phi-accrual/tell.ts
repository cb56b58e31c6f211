/** The sentence of the moment: how long the silence is, how long it usually is, and what φ makes of it. */
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { detector, learntOf } from './detector.ts';
import { stepOf } from './messages.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind !== 'step' || event.process === undefined) return undefined;
  const { process: observer, name } = event;
  const subject = stepOf(event)?.detail.process ?? '';
  if (name === 'role' && world().at === 0)
    return 'Each process learns how regularly heartbeats arrive. φ says how unusual the silence since the last one is.';
  if (name === 'trust') return `A heartbeat of ${subject} arrives, φ falls: ${observer} trusts it again.`;
  if (name !== 'suspect') return undefined;
  const now = world();
  const state = stateIn(detector, now, observer);
  if (state === undefined) return undefined;
  const isDown = now.processes.find(({ id }) => id === subject)?.status === 'crashed';
  const usual = Math.round(learntOf(state, subject).mean / 1000);
  const verdict = isDown ? 'rightly' : 'wrongly';
  return `${subject} usually speaks every ${usual} ms. φ is above ${state.options.threshold} now: ${observer} suspects ${subject}, ${verdict}.`;
}
