/** Tells what a client knows after its timeout, and what the server has done. */

import { tellOddTimeout } from '../../common/odd-timeout.ts';
import { type AtEvent, type AtStep, msText, narration, stateIn, type Telling } from '../../toolkit.ts';
import { client, replyCounts, reportedOutcome } from '../algorithm/client.ts';
import { type Applied, type messages, payloadAt, type Report, type steps, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

export const tell = narration<typeof messages, typeof steps>({
  steps: {
    report: ofTimeout,
    apply: ofExecution,
    trust: ({ who, detail }) => ({ title: strings.titleReply, text: strings.tellTrust(detail.process, who) }),
  },
  events: { send: ofRequest },
});

function ofRequest({ who, event, past }: AtEvent<'send'>): Telling | undefined {
  const payload = payloadAt('Request', past, event.id);
  const focus = { context: [{ type: 'Request', since: event.at }] };
  return payload && { title: strings.titleRequest, text: strings.tellRequest(who, payload.request, event.to), focus };
}

function ofTimeout({ who, event, detail, scenario, past, world }: AtStep<Report>): Telling {
  const timeout = stateIn(client, world(), who)?.timeout ?? 0;
  const time = msText(timeout);
  const since = event.at - timeout;
  const clients = stepsIn('report', past, { since }).flatMap(({ at, process }) => (at === event.at ? process : []));
  const also = [
    { type: 'Request', from: clients, since },
    { type: 'Reply', to: clients, since },
  ];
  const focus = { chain: 0, effects: false, also, key: 'Request' };
  const moment = {
    title: strings.titleTimeout,
    weight: 'key',
    focus,
    assumes: [replyCounts],
    despite: [reportedOutcome],
  } as const;
  const isFailed = detail.outcome === 'failed';
  const odd = tellOddTimeout(event, world(), { scenario, trace: past });
  if (odd !== undefined) return { ...moment, text: (isFailed ? strings.tellOddFailure : strings.tellOddUnknown)(odd) };
  if (!isFailed && clients.length > 1) return { ...moment, text: strings.tellAlike(clients.length, time) };
  if (!isFailed) return { ...moment, text: strings.tellUnknown(time, who, detail.request) };
  if (
    !stepsIn('apply', past, { since }).some((one) => one.detail.client === who && one.detail.request === detail.request)
  )
    return { ...moment, text: strings.tellFailure(time, who, detail.request) };
  return {
    ...moment,
    text: strings.tellFalseFailure(time, who, detail.request),
    weight: 'harm',
    focus: { ...focus, key: 'Reply' },
  };
}

/** Executions that are searched for an earlier one of the same request. */
const RECENT = 20;

function ofExecution({ who, event, detail, past }: AtStep<Applied>): Telling {
  const earlier = stepsIn('apply', past, { process: who, events: event.id, latest: RECENT }).findLast(
    (one) => one.detail.client === detail.client && one.detail.request === detail.request,
  );
  // A client that has lost its disk uses its numbers again.
  return earlier !== undefined && past.next('restart', earlier.id) === past.length
    ? { title: strings.titleTwice, text: strings.tellTwice(who, detail.client), weight: 'key' }
    : { title: strings.titleExecuted, text: strings.tellExecuted(who, detail.request, detail.client) };
}
