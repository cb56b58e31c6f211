/** The sentence of the moment: what a client knows after its timeout, and what the server has done. */
import { msText } from '../../base/words.ts';
import { stateIn, type TraceEvent, type World } from '../../sim/define.ts';
import { client } from './client.ts';
import { stepOf } from './messages.ts';

export function tell(event: TraceEvent, world: () => World): string | undefined {
  const { process } = event;
  if (event.kind === 'send' && event.type === 'Request')
    return `${process} sends a request to ${event.to} and waits for the reply.`;
  const step = stepOf(event);
  switch (step?.name) {
    case 'report': {
      const state = stateIn(client, world(), process);
      const silence = `No reply for ${msText(state?.timeout ?? 0)}`;
      return step.detail.outcome === 'failed'
        ? `${silence}: ${process} reports a failure. That is only a guess.`
        : `${silence}: ${process} gives up. It cannot know whether the request was executed.`;
    }
    case 'apply':
      return `${process} executes the request of ${step.detail.client} and replies.`;
    case 'trust':
      return `A reply from ${step.detail.process} arrives: it is up, so ${process} trusts it again.`;
    default:
      return undefined;
  }
}
