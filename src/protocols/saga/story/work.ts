/** Every order should end, and every request get an answer. Cancelling an order that cannot be filled counts as done. */
import { say } from '#say';
import { diskMeasure, shareOf, tellAnswers, waitingClient } from '../../common/request-words.ts';
import type { Job, ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { countMeasure, harmMeasure, operationJobs, stateIn, statesIn } from '../../toolkit.ts';
import { type OrderStatus, stepsIn } from '../algorithm/messages.ts';
import { ORDERS, PAYMENTS } from '../algorithm/options.ts';
import { service } from '../algorithm/service.ts';
import { historiesOf, needlessFailures, owed } from './history.ts';
import { lostStep } from './outcome.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const commits = stepsIn('decide', run.trace, { process: ORDERS });
  const ends = new Map(
    commits.filter(({ detail }) => detail.outcome !== 'created').map(({ detail, at }) => [detail.order, at]),
  );
  const senders = new Map(
    statesIn(service, world).flatMap(({ id, outbox }) => [...outbox].map(({ order }) => [order, id])),
  );
  const failures = lostStep(run) ? undefined : needlessFailures(run);
  const orders = commits
    .filter(({ detail }) => detail.outcome === 'created')
    .map(({ detail: { order }, at: from }): Job => {
      const job = { id: String(order), process: senders.get(order), from };
      const until = ends.get(order) ?? -1;
      const failure = failures?.get(order);
      if (until >= from) return { ...job, status: failure ? 'refused' : 'done', until, reason: failure };
      const reason = job.process ? undefined : say`No service has a message to send about order ${order}.`;
      return { ...job, status: 'waiting', reason };
    });
  const requests = operationJobs(run).map((job): Job => (job.status === 'refused' ? { ...job, status: 'done' } : job));
  return [
    {
      id: 'orders',
      jobs: orders,
      tell: ({ planned, waiting, refused }) =>
        refused > 0 && waiting === 0
          ? say`${shareOf(refused, planned, 'order')} failed needlessly.`
          : say`${shareOf(waiting || planned, planned, 'order')} ${waiting > 0 ? 'did not end' : 'ended'}.`,
      wait: 'The time that one order takes',
    },
    { id: 'requests', jobs: requests, tell: (tally) => tellAnswers(tally, 'request'), wait: 'The wait for one answer' },
  ];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const { trace } = run;
  const histories = [...historiesOf(trace).values()];
  const having = (outcome: OrderStatus) => histories.filter((one) => one.includes(outcome));
  const balance = stateIn(service, world, PAYMENTS)?.balance;
  const reads = trace.operations.filter(({ args, status }) => args?.item === undefined && status === 'ok');
  return [
    diskMeasure(lostStep(run) !== undefined),
    harmMeasure(
      'extra-refunds',
      'The number of orders with an extra refund',
      histories.filter((one) => owed(one) < 0).length,
    ),
    harmMeasure(
      'missing-refunds',
      'The number of cancelled orders without a refund',
      having('cancelled').filter((one) => owed(one) > 0).length,
    ),
    countMeasure('confirmed-orders', 'The number of confirmed orders', having('confirmed').length),
    ...(balance === undefined ? [] : [countMeasure('balance', 'The balance at the end', balance)]),
    ...reads
      .slice(0, 1)
      .map(({ result }) => countMeasure('first-balance', 'The first balance that a client reads', Number(result))),
  ];
}

export function waitsFor(who: ProcessId, world: World): Wait | undefined {
  const [next, ...queued] = stateIn(service, world, who)?.outbox ?? [];
  if (next)
    return {
      text: say`${who} waits for ${next.to} to acknowledge ${queued.length > 0 ? say`a message, and holds its later ones back` : say`its message about order ${next.order}`}.`,
      needs: [next.to],
    };
  const request = waitingClient(world, who)?.current;
  if (!request) return undefined;
  return request.args?.item === undefined
    ? { text: say`${who} waits for the balance.`, needs: [PAYMENTS] }
    : { text: say`${who} waits to hear how its order ended.`, needs: [ORDERS] };
}
