/** The actions and settings beside the figure of calls and messages. */
import type { Controls, Scenario } from '../toolkit.ts';
import { isBroker } from './algorithm/cast.ts';
import * as strings from './strings.ts';

export function controls({ processes }: Scenario): Controls {
  const [request, reply] = processes.some(isBroker) ? ['Publish', 'Confirm'] : ['Request', 'Reply'];
  return {
    actions: [
      { title: strings.pay, request: 'append' },
      { title: strings.loseARequest, fault: `drop first ${request}`, starts: { request: 'append' } },
      { title: strings.loseAReply, fault: `drop first ${reply}`, starts: { request: 'append' } },
    ],
    settings: [
      { flaw: 'no-key', title: strings.idempotencyKey },
      { flaw: 'no-retry', title: strings.retry },
      { option: 'timeout', range: { from: 25_000, to: 600_000, step: 25_000 } },
    ],
  };
}
