/** Chandy-Lamport as an exam tells it: three accounts pay each other, and take one snapshot. */

import type { ExamAction, ExamModel, Flight, HeldRun, ProcessId, Scenario } from '../../toolkit.ts';
import { assert, eventsOfKind, listOf, present } from '../../toolkit.ts';
import { account, partOf } from '../algorithm/account.ts';
import { dollars, messageOf, payloadAt, stepOf, steps, stepsIn } from '../algorithm/messages.ts';
import { parseChannels } from '../algorithm/topology.ts';
import { type Bank, type Channel, channelName, OPENING_BALANCE } from './bank.ts';

/** All their subsets have different sums, so a balance shows which payments it includes. Any account can afford all. */
const AMOUNTS = [10, 20, 5, 40, 2, 1];
/** A random run has so many payments. */
const PAYMENTS = 5;
/** More steps than any run needs: it ends when its last message has arrived. */
export const TO_THE_END = [20, 20] as const;
/** Each has four channels, and a path from every account to every other. */
const GRAPHS = ['S1-S2,S2->S3,S3->S1', 'S1->S2,S2-S3,S3->S1', 'S1->S2,S2->S3,S3-S1', 'S1-S2,S2-S3'];

export function startWith(channels: string): string {
  return `snapshot\nnetwork fifo=true\nset randomPayments=false balance=${OPENING_BALANCE} channels=${channels}`;
}

export const model: ExamModel<Bank> = {
  start: (random) => startWith(random.oneOf(GRAPHS)),
  situation(start) {
    const { processes } = start;
    const names = channelsOf(start).map(channelName);
    const isComplete = names.length === processes.length * (processes.length - 1);
    const channels = isComplete
      ? 'Each pair has a reliable FIFO channel in each direction.'
      : `The only channels are ${listOf(names)}, all reliable and FIFO.`;
    return `The accounts ${listOf(processes)} begin with ${dollars(OPENING_BALANCE)} each, and take one Chandy-Lamport snapshot. ${channels}`;
  },
  arrows: { Marker: 'dashed', Payment: 'solid' },
  actions: (run) => actionsWith(run, run.scenario.processes),
  read(run) {
    const { scenario, trace } = run;
    const partAt = (id: ProcessId) => partOf(run.stateOf(account, id), 1);
    const sent = paymentEvents(run, 'send');
    const events = [...sent.map((one) => ({ ...one, amount: -one.amount })), ...paymentEvents(run, 'receive')].sort(
      (a, b) => a.event - b.event,
    );
    const records = stepsIn('record', trace);
    return {
      ledgers: scenario.processes.map((id) => {
        const own = events.filter(({ process }) => process === id);
        const record = records.find(({ process }) => process === id);
        const cut = record && own.filter(({ event }) => event < record.id).length;
        return { id, entries: own.map(({ amount }) => amount), cut, recorded: record?.detail.balance };
      }),
      channels: channelsOf(scenario).map((one) => ({
        ...one,
        recorded: partAt(one.to)?.channels[one.from] ?? 0,
        queue: run.waiting(one).map(({ send }) => String(payloadAt('Payment', trace, send)?.amount ?? 'marker')),
      })),
      payments: sent.map(({ event, process, amount }) => ({
        from: process,
        to: present(trace.lanes[trace.to(event)], 'payee'),
        amount,
      })),
    };
  },
  show: ({ ledgers, channels }) => [
    {
      columns: [{ title: 'recorded dollars', takes: 'number' }],
      rows: [
        ...ledgers.map(({ id, recorded }) => ({ name: id, cells: [recorded] })),
        ...channels.map((one) => ({ name: channelName(one), cells: [one.recorded] })),
      ],
    },
  ],
  tell(event) {
    const told = stepOf(event);
    const who = event.process ?? '';
    if (told?.name === 'record') return steps.record(who, told.detail);
    if (told?.name === 'in-transit') return steps['in-transit'](who, told.detail);
    if (told?.name === 'finish') return `${who} is done`;
    if (event.kind !== 'send' && event.kind !== 'receive') return undefined;
    const message = messageOf(event);
    const what = message?.type === 'Payment' ? dollars(message.payload.amount) : 'a marker';
    return event.kind === 'send' ? `${who} sends ${what} to ${event.to}` : `${who} gets ${what} from ${event.from}`;
  },
};

/** A random run pays before and during the snapshot. It delivers the rest once the order no longer matters. */
export function actionsWith(run: HeldRun, initiators: readonly ProcessId[]): readonly ExamAction[] {
  const accounts = run.scenario.processes.map((id) => run.stateOf(account, id));
  const paid = accounts.reduce((sum, { payments }) => sum + payments, 0);
  const recorded = accounts.filter(({ latest }) => latest > 0).map(({ setup }) => setup.id);
  const isSettled = paid >= PAYMENTS && recorded.length === accounts.length;
  const startWeight = recorded.length > 0 ? 0.1 : (paid * paid) / initiators.length;
  return [
    ...initiators
      .filter((id) => !recorded.includes(id))
      .map((id) => initiation(run, id, recorded.length === 0, startWeight)),
    ...paymentActions(run, () => Number(paid < PAYMENTS)),
    ...arrivalActions(run, ({ type }) => (isSettled ? 0 : type === 'Marker' ? 1.5 : 1)),
    ...(run.waiting().length > 0 ? [remainingArrivals(run, Number(isSettled))] : []),
  ];
}

export function initiation(run: HeldRun, by: ProcessId, isFirst: boolean, weight: number): ExamAction {
  return {
    id: `start ${by}`,
    title: `${by} starts the snapshot`,
    by,
    weight,
    play() {
      run.trigger(by, 'snapshot');
      return isFirst ? `${by} starts the snapshot.` : `${by} also starts the same snapshot.`;
    },
  };
}

export function paymentActions(run: HeldRun, weigh: (channel: Channel) => number): readonly ExamAction[] {
  const amount = AMOUNTS[paymentEvents(run, 'send').length];
  if (amount === undefined) return [];
  return channelsOf(run.scenario).map(({ from, to }) => {
    const title = `${from} sends ${dollars(amount)} to ${to}`;
    return {
      id: `pay ${from} ${to}`,
      title,
      by: from,
      weight: weigh({ from, to }),
      play() {
        run.trigger(from, `pay${to}:${amount}`);
        return `${title}.`;
      },
    };
  });
}

export function arrivalActions(run: HeldRun, weigh: (flight: Flight) => number): readonly ExamAction[] {
  return channelsOf(run.scenario).flatMap(({ from, to }) => {
    const [flight] = run.waiting({ from, to });
    if (flight === undefined) return [];
    const amount = payloadAt('Payment', run.trace, flight.send)?.amount;
    const title = `${to} receives ${amount === undefined ? 'the marker' : dollars(amount)} from ${from}`;
    return {
      id: `deliver ${from} ${to}`,
      title,
      by: to,
      weight: weigh(flight),
      play() {
        run.deliver({ from, to });
        return `${title}.`;
      },
    };
  });
}

function remainingArrivals(run: HeldRun, weight: number): ExamAction {
  return {
    id: 'deliver all',
    title: 'All messages arrive, the oldest first',
    by: '',
    weight,
    play() {
      run.deliverAll({});
      return 'All remaining messages arrive.';
    },
  };
}

function channelsOf({ options, processes }: Scenario): readonly Channel[] {
  const parsed = parseChannels(String(options.channels ?? 'all'), processes);
  assert(parsed.ok, 'the channels are valid');
  return parsed.value.toSorted().map(([from, to]) => ({ from, to }));
}

function paymentEvents({ trace }: HeldRun, kind: 'send' | 'receive') {
  return eventsOfKind(trace, kind).flatMap((event) => {
    const payment = payloadAt('Payment', trace, kind === 'send' ? event : trace.cause(event));
    return payment
      ? { event, process: present(trace.lanes[trace.lane(event)], 'account'), amount: payment.amount }
      : [];
  });
}
