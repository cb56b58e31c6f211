import { present } from '../../../core/base/assert.ts';
import {
  type FocusSpec,
  type MessageQuery,
  type ProcessId,
  type Scenario,
  type StepsOf,
  stateIn,
  type Telling,
  type Trace,
  type TraceEvent,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { isCausedByTimer, wipedAt } from '../../common/past-events.ts';
import { broker, heldBy } from '../algorithm/broker.ts';
import { brokerOf, serverOf } from '../algorithm/cast.ts';
import { client as payer } from '../algorithm/client.ts';
import { type Of, type Payment, stepOf, type steps, stepsIn } from '../algorithm/messages.ts';
import { totalOf } from '../figures/calls-plot.ts';
import * as strings from '../strings.ts';

type Booking = Extract<StepsOf<typeof steps>, { name: 'book' | 'repeat' }>;
type Answer = Extract<StepsOf<typeof steps>, { name: 'answered' }>;

const LATEST = 100;
export const REPLIES = ['Reply', 'Ack', 'Confirm'];

export function tell(event: TraceEvent, world: () => World, scenario: Scenario, past: Trace): Telling | undefined {
  if (event.kind === 'crash') return ofCrash(present(event.process, 'process of the event'), world, scenario);
  if (event.kind === 'lost' && event.reason === 'dropped') return ofLoss(event.id, scenario, past);
  if (event.kind === 'send' && isCausedByTimer(past, event.id, 'redeliver'))
    return {
      text: strings.tellRedelivery(event.process ?? '', event.to),
      title: strings.triesAgain(event.process ?? ''),
      weight: 'detail',
    };
  const step = stepOf(event);
  if (step === undefined) return undefined;
  const { process, name, detail } = step;
  switch (name) {
    case 'retry':
      return {
        text: strings.tellRetry(process, detail.request),
        title: strings.triesAgain(process),
        focus: {
          also: [
            {
              type: ['Request', 'Publish'],
              from: process,
              until: step.at - 1,
              where: (payment: Payment) => payment.request === detail.request,
            },
          ],
        },
      };
    case 'book':
    case 'repeat':
      return ofBooking(step, scenario, past);
    case 'keep':
      return {
        text: strings.tellStored(process, detail.request, detail.client),
        title: strings.storedTitle(detail.request),
      };
    case 'answered':
      return brokerOf(scenario.processes) === undefined
        ? ofReply(step, world(), scenario, past)
        : ofConfirmation(step, world(), scenario);
    default:
      return undefined;
  }
}

function ofConfirmation({ process, detail }: Answer, world: World, { processes }: Scenario): Telling | undefined {
  const [down] = withStatus(world, 'crashed', [serverOf(processes)]);
  const [keeper = ''] = withStatus(world, 'up', processes);
  const state = stateIn(broker, world, keeper);
  if (down === undefined || state === undefined || heldBy(state) === 0) return undefined;
  return {
    text: strings.tellKept(down, keeper, detail.request),
    title: strings.doneTitle(detail.request),
    weight: 'key',
    focus: { chain: 2, effects: false, settled: { type: 'Confirm', to: process }, context: [{ type: 'Deliver' }] },
  };
}

function ofReply({ process, at, detail }: Answer, world: World, scenario: Scenario, past: Trace): Telling {
  const { request, receipt } = detail;
  const focus = { chain: 1, also: [requestOf(process, request, scenario)] };
  const isBooked =
    receipt !== null ||
    stepsIn('book', past).some((one) => one.detail.client === process && one.detail.request === request);
  if (!isBooked)
    return { text: strings.tellTooEarly(process, request), title: strings.tooEarly, weight: 'harm', focus };
  const title = strings.doneTitle(request);
  const isAsynchronous = scenario.options.style === 'asynchronous';
  if (stateIn(payer, world, process)?.open.size) {
    const text = (isAsynchronous ? strings.tellOthersOpen : strings.tellNextBegins)(process, request);
    const next = { type: 'Request', from: process, since: at };
    return { text, title, weight: 'key', focus: { ...focus, also: [...focus.also, next] } };
  }
  const total = totalOf(past)?.text;
  if (total === undefined) return { text: strings.tellAnswered(process, request), title, focus };
  const text = (isAsynchronous ? strings.tellAtOnce : strings.tellInTurn)(process, total);
  return { text, title: total, weight: 'key', phrases: { now: total }, focus };
}

function ofLoss(loss: number, { flaws, clients }: Scenario, past: Trace): Telling {
  const [from = '', to = ''] = [past.from(loss), past.to(loss)].map((lane) => past.lanes[lane]);
  const isReply = REPLIES.includes(past.word(past.cause(loss)));
  const title = isReply ? strings.replyLost : strings.requestLost;
  const waiter = isReply ? to : from;
  const isFinal = flaws.includes('no-retry') && clients.includes(waiter);
  return {
    text: (isFinal ? strings.tellNoRetry : strings.tellLost)(title, waiter),
    title,
    phrases: { fault: title },
    focus: { chain: 1 },
  };
}

function ofCrash(process: ProcessId, world: () => World, { flaws, processes }: Scenario): Telling | undefined {
  if (withStatus(world(), 'crashed', [process]).length === 0) return undefined;
  const keeper = stateIn(broker, world(), process);
  if (keeper !== undefined)
    return keeper.inMemory && heldBy(keeper) > 0
      ? {
          text: strings.tellQueueLost(process),
          weight: 'harm',
          focus: { also: [{ type: 'Publish' }, { type: 'Confirm' }] },
        }
      : undefined;
  return processes.includes(process) && flaws.includes('key-in-memory')
    ? { text: strings.tellKeysLost(process) }
    : undefined;
}

/** The message that brings a payment to the server. */
function requestOf(client: ProcessId, request: number, { processes }: Scenario): MessageQuery {
  return brokerOf(processes) === undefined
    ? { type: 'Request', from: client, where: (payment: Payment) => payment.request === request }
    : {
        type: 'Deliver',
        where: (one: Of<'Deliver'>['payload']) => one.client === client && one.payment.request === request,
      };
}

function ofBooking(step: Booking, scenario: Scenario, past: Trace): Telling {
  const { client, request, receipt } = step.detail;
  const wipe = Math.max(...[step.process, client].map((id) => wipedAt({ scenario, trace: past }, id)));
  const first = stepsIn('book', past, { latest: LATEST }).find(
    ({ id, at, detail }) => at >= wipe && id < step.id && detail.client === client && detail.request === request,
  );
  const asked = requestOf(client, request, scenario);
  const firstTry = first
    ? [
        { ...asked, until: first.at },
        { type: REPLIES, from: step.process, since: first.at, until: first.at },
      ]
    : [];
  // The reply to a retry is left to the next moment: four labels do not fit on one link.
  const focus: FocusSpec = {
    chain: 0,
    effects: first === undefined,
    also: [...firstTry, asked],
    key: String(asked.type),
  };
  if (step.name === 'repeat')
    return {
      text: strings.tellRepeat(strings.sameKey, step.process, strings.booksOnce),
      title: strings.keyKnown,
      weight: 'key',
      phrases: { now: strings.sameKey, settled: strings.booksOnce },
      focus,
    };
  const { account, amount } = step.detail;
  if (first === undefined)
    return {
      text: strings.tellBooked(step.process, account, amount, client, receipt),
      title: strings.bookedTitle(receipt),
      focus,
    };
  const fault = strings.bookedTwice(account, amount);
  return {
    text: (scenario.flaws.includes('no-key') ? strings.tellNoKey : strings.tellKeyForgotten)(step.process, fault),
    title: strings.twiceTitle,
    weight: 'harm',
    phrases: { fault },
    focus,
  };
}
