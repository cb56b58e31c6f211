/** The sentence of the moment: who suspects whom after how much silence, and whether that is right. */
import { msText } from '../../base/words.ts';
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { detector } from './detector.ts';
import { stepOf } from './messages.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  if (event.kind !== 'step' || event.process === undefined) return undefined;
  const { process: observer, name } = event;
  const subject = stepOf(event)?.detail.process ?? '';
  if (name === 'trust') return `${observer} hears from ${subject} again and trusts it.`;
  if (name === 'role') return world().at === 0 ? opening(world()) : undefined;
  if (name !== 'suspect') return undefined;
  const now = world();
  const state = stateIn(detector, now, observer);
  if (state === undefined) return undefined;
  const status = now.processes.find(({ id }) => id === subject)?.status;
  if (state.flaws.includes('old-deadline'))
    return `The timeout of an earlier message runs out: ${observer} suspects ${subject}. ${verdictOn(subject, status)}`;
  const silence = state.style === 'ping' ? `${subject} did not answer a ping` : `No heartbeat from ${subject}`;
  return `${silence} for ${msText(state.timeout)}: ${observer} suspects it. ${verdictOn(subject, status)}`;
}

function verdictOn(subject: string, status: string | undefined): string {
  if (status === 'crashed') return `Right: ${subject} has crashed.`;
  return status === 'paused' ? `Wrong: ${subject} is only paused.` : `Wrong: ${subject} is up.`;
}

function opening({ processes }: World): string {
  return `${processes.filter(({ client }) => !client).length} processes watch each other. A timeout of silence counts as a crash.`;
}
