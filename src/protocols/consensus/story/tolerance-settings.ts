/** Why the number of acceptors and message loss have their effect. */
import { eventsOfKind, type FinishedRun, type SettingChange, withStatus } from '../../../core/sim/define.ts';
import { majorityOf, those } from '../algorithm/cast.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  if (name === 'network.loss') return ofLoss(run, before);
  const acceptors = acceptorsIn(run);
  const { length } = acceptors;
  if (name !== 'processes' || length === acceptorsIn(before).length || length < 2) return undefined;
  const needed = majorityOf(length);
  const running = withStatus(run.world, 'up', acceptors).length;
  if (running < length)
    return `With ${length} acceptors each phase needs ${needed}, a majority, and the run ends with ${running} of them running.`;
  return run.scenario.flaws.length === 0 && run.scenario.network.loss === 0 && run.trace.steps('decide').length > 0
    ? `With ${length} acceptors each phase needs ${needed} answers. A proposer asks all at once, so a ballot still takes two round trips.`
    : undefined;
}

function acceptorsIn({ scenario }: FinishedRun) {
  return those('acceptor', scenario.processes);
}

function timeoutsIn({ scenario, trace }: FinishedRun): number {
  const proposers = those('proposer', scenario.processes);
  return eventsOfKind(trace, 'timer').filter(
    (id) => trace.word(id) === 'timeout' && proposers.includes(trace.lanes[trace.lane(id)] ?? ''),
  ).length;
}

function ofLoss(run: FinishedRun, before: FinishedRun): string | undefined {
  const { scenario, trace } = run;
  if (trace.streams || scenario.network.loss < before.scenario.network.loss) return undefined;
  const lost = eventsOfKind(trace, 'lost').filter((id) => trace.word(id) === 'loss');
  const sent = eventsOfKind(trace, 'send').length;
  if (lost.length === 0) return `By chance, the network loses none of the ${sent} messages at this rate.`;
  const acceptors = acceptorsIn(run);
  const needed = majorityOf(acceptors.length);
  if (timeoutsIn(run) > timeoutsIn(before))
    return `The network loses ${lost.length} of ${sent} messages. Without ${needed} answers in a phase, a proposer times out and needs a higher ballot.`;
  const isOfAcceptor = (id: number) =>
    [trace.from(id), trace.to(id)].some((lane) => acceptors.includes(trace.lanes[lane] ?? ''));
  const valueIn = (one: FinishedRun) => stepsIn('decide', one.trace)[0]?.detail.value;
  const isAsBefore =
    valueIn(run) === valueIn(before) && trace.steps('decide').length === before.trace.steps('decide').length;
  return timeoutsIn(run) === 0 && valueIn(run) !== undefined && isAsBefore && lost.every(isOfAcceptor)
    ? `The network loses ${lost.length} of ${sent} messages, but each phase needs answers from only ${needed} of the ${acceptors.length} acceptors.`
    : undefined;
}
