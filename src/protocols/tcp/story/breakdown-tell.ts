/** The sentences for a connection that breaks down, which all four protocols share. */
import { eventsOfKind, type Telling, type Trace, type TraceEvent } from '../../../core/sim/define.ts';
import { stepOf } from '../algorithm/messages.ts';

const focus = { chain: 1 };

export function tellBreakdown(event: TraceEvent, resetWeight: Telling['weight'] = 'turn'): Telling | undefined {
  const { process: who = '' } = event;
  if (event.kind === 'send' && event.type === 'RST')
    return {
      text: `${who} gets a segment that fits none of its connections, and refuses it with RST, a reset.`,
      title: 'Reset',
      weight: resetWeight,
      phrases: { fault: 'RST' },
      focus,
    };
  const step = stepOf(event);
  if (step?.name === 'abort') {
    const cause = step.detail.reason === 'no answer' ? 'has no answer to its last try' : 'gets a reset';
    return { text: `${who} ${cause}, so it aborts the connection.`, title: `${who} aborts`, weight: 'harm', focus };
  }
  if (step?.name === 'discard' && step.detail.reason === 'quiet')
    return {
      text: `${who} ignores a segment. After a restart or an abort, it stays quiet for two segment lifetimes.`,
      title: `${who} stays quiet`,
      focus,
    };
  return undefined;
}

/** For the protocols that do not tell each handshake. */
export function tellReopening(event: TraceEvent, past: Trace): Telling | undefined {
  const step = stepOf(event);
  if (step?.name !== 'state' || step.detail.state !== 'SYN-SENT') return undefined;
  if (!eventsOfKind(past, 'restart').some((id) => past.lane(id) === past.lane(event.id))) return undefined;
  return {
    text: `${step.process} sends a SYN for a new connection, whose stream starts at byte 1.`,
    title: 'A new connection',
    focus,
  };
}
