/** The sentence of the moment: what was booked, and what a second try did. */
import type { TraceEvent } from '../../sim/define.ts';
import { stepOf } from './messages.ts';

export function tell(event: TraceEvent): string | undefined {
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process, name, detail } = step;
  switch (name) {
    case 'retry':
      return `${process} got no reply, so it sends payment ${detail.request} again. It cannot know whether it was booked.`;
    case 'book':
      return `${process} books ${detail.account} ${detail.amount} of ${detail.client} as entry ${detail.receipt}.`;
    case 'repeat':
      return `${process} knows this key: the payment is entry ${detail.receipt} already. It books nothing and replies again.`;
    case 'keep':
      return `${process} stores payment ${detail.request} of ${detail.client}. The client need not wait for the server.`;
    case 'answered':
      return `${process} gets the reply: payment ${detail.request} is done.`;
    default:
      return undefined;
  }
}
