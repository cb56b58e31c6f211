/** Why the number of servers and message loss have their effect. */
import {
  eventsOfKind,
  type FinishedRun,
  majorityNeed,
  type SettingChange,
  withStatus,
} from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export function ofSetting({ name }: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  // Removing a process also removes its faults, which may be the real cause.
  if (run.scenario.faults.length !== before.scenario.faults.length) return undefined;
  if (name === 'processes') return ofServers(run, before);
  return name === 'network.loss' ? ofLoss(run, before) : undefined;
}

function ofServers({ scenario, trace, world }: FinishedRun, before: FinishedRun): string | undefined {
  const { processes, faults, flaws } = scenario;
  const { length } = processes;
  const needed = majorityNeed(processes).count;
  const running = withStatus(world, 'up', processes).length;
  const leader = stepsIn('lead', trace)[0]?.process;
  if (leader && running >= needed && !before.scenario.processes.includes(leader))
    return `Any server may time out and lead: here the new ${leader} is the first with promises from ${needed} of the ${length} servers.`;
  if (flaws.length > 0 || scenario.network.loss > 0) return undefined;
  if (running < length && faults.every(({ kind }) => kind === 'crash'))
    return `With ${length} servers a leader needs ${needed}, a majority, and the run ends with ${running} of them running.`;
  return faults.length === 0 && trace.steps('learn').length > 0
    ? `With ${length} servers, ${needed} must accept each command. The leader asks all at once, so that still takes one round trip.`
    : undefined;
}

function ofLoss({ scenario, trace }: FinishedRun, before: FinishedRun): string | undefined {
  if (trace.streams || scenario.network.loss < before.scenario.network.loss) return undefined;
  const lost = eventsOfKind(trace, 'lost').filter((id) => trace.word(id) === 'loss');
  const sends = eventsOfKind(trace, 'send');
  if (lost.length === 0) return `By chance, the network loses none of the ${sends.length} messages at this rate.`;
  if (trace.steps('lead').length !== before.trace.steps('lead').length) return undefined;
  const clientOf = (id: number) => Math.max(trace.from(id), trace.to(id));
  const ofClients = lost.filter((id) => clientOf(id) >= trace.serverCount);
  const isRepeated = (loss: number) => {
    const next = sends.find((id) => id > loss && trace.from(id) === clientOf(loss));
    return next !== undefined && trace.kind(trace.cause(next)) === 'timer';
  };
  if (scenario.faults.length === 0 && ofClients.some(isRepeated))
    return `The network loses ${lost.length} of ${sends.length} messages. A client whose request or reply is lost must time out and ask again.`;
  const isAsFast = trace.operations.every(({ status, return: end }, index) => {
    const usual = before.trace.operations[index]?.return ?? 0;
    return status === 'ok' && (end ?? Infinity) <= usual + 2 * scenario.network.delay[1];
  });
  const { processes } = scenario;
  return ofClients.length === 0 && trace.operations.length > 0 && isAsFast
    ? `The network loses ${lost.length} of ${sends.length} messages, but a command needs only ${majorityNeed(processes).count} of the ${processes.length} servers.`
    : undefined;
}
