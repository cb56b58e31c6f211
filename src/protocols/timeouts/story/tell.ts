/** Tells what a client knows after its timeout, and what the server has done. */

import { msText } from '../../../core/base/words.ts';
import {
  type FocusSpec,
  type Scenario,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type TrueTime,
  type World,
} from '../../../core/sim/define.ts';
import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { client } from '../algorithm/client.ts';
import { stepOf, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** Executions that are searched for an earlier one of the same request. */
const RECENT = 20;

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  const { process = '', at } = event;
  if (event.kind === 'send' && event.type === 'Request')
    return {
      title: strings.titleRequest,
      text: strings.tellRequest(process, Object(event.payload).request, event.to),
      focus: { context: [{ type: 'Request', since: at }] },
    };
  const step = stepOf(event);
  switch (step?.name) {
    case 'report': {
      const timeout = stateIn(client, world(), process)?.timeout ?? 0;
      const time = msText(timeout);
      const since = at - timeout;
      const { clients, executed } = timeoutsOf(past, at, since);
      const focus: FocusSpec = {
        chain: 0,
        effects: false,
        also: [
          { type: 'Request', from: clients, since },
          { type: 'Reply', to: clients, since },
        ],
        key: 'Request',
      };
      const told = { title: strings.titleTimeout, weight: 'key', focus } as const;
      const odd = tellOddTimeout(event, world(), { scenario, trace: past });
      if (odd !== undefined)
        return {
          ...told,
          text: (step.detail.outcome === 'failed' ? strings.tellOddFailure : strings.tellOddUnknown)(odd),
        };
      if (step.detail.outcome === 'failed' && executed === clients.length)
        return {
          ...told,
          text: strings.tellFalseFailure(time, process),
          weight: 'harm',
          focus: { ...focus, key: 'Reply' },
        };
      if (step.detail.outcome === 'failed') return { ...told, text: strings.tellFailure(time, process) };
      return {
        ...told,
        text:
          clients.length > 1
            ? strings.tellAlike(clients.length, time)
            : strings.tellUnknown(time, process, step.detail.request),
      };
    }
    case 'apply': {
      const { client: sender, request } = step.detail;
      const earlier = stepsIn('apply', past, { process, events: event.id, latest: RECENT }).findLast(
        ({ detail }) => detail.client === sender && detail.request === request,
      );
      // A client that has lost its disk uses its numbers again.
      const isCopy = earlier !== undefined && past.next('restart', earlier.id) === past.length;
      return isCopy
        ? { title: strings.titleTwice, text: strings.tellTwice(process, sender) }
        : { title: strings.titleExecuted, text: strings.tellExecuted(process, request, sender) };
    }
    case 'trust':
      return { title: strings.titleReply, text: strings.tellTrust(step.detail.process, process) };
    default:
      return undefined;
  }
}

/** The client of each timeout from `from` on, and how many of those requests were executed after `since`. */
function timeoutsOf(trace: Trace, from: TrueTime, since: TrueTime) {
  const reports = stepsIn('report', trace, { since: from }).filter(({ at }) => at >= from);
  const applied = new Set(stepsIn('apply', trace, { since }).map(({ detail }) => `${detail.client} ${detail.request}`));
  return {
    clients: reports.map(({ process }) => process),
    executed: reports.filter(({ process, detail }) => applied.has(`${process} ${detail.request}`)).length,
  };
}
