import { count, lengthText, listOf, timeText } from '../../../core/base/words.ts';
import {
  eventsOfKind,
  type FinishedRun,
  type ProcessId,
  type SettingChange,
  statesIn,
} from '../../../core/sim/define.ts';
import { isController } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { stepsIn } from '../algorithm/messages.ts';
import type { ChainOptions } from '../algorithm/options.ts';
import { leaseOf } from '../algorithm/state.ts';

interface Removal {
  readonly at: number;
  readonly servers: readonly ProcessId[];
}

export function ofSetting(change: SettingChange, run: FinishedRun, before: FinishedRun): string | undefined {
  const options = statesIn(controlPlane, run.world)[0]?.options;
  if (options === undefined) return undefined;
  if (change.name === 'processes') return ofLength(options, run, before);
  return change.name === 'detectAfter' ? ofTimeout(options, Number(change.before), run, before) : undefined;
}

function serversIn({ scenario }: FinishedRun): readonly ProcessId[] {
  return scenario.processes.filter((id) => !isController(id));
}

function firstRemoval(run: FinishedRun): Removal | undefined {
  const all = serversIn(run);
  const step = stepsIn('configure', run.trace).find(({ detail }) => detail.chain.length < all.length);
  return step && { at: step.at, servers: all.filter((id) => !step.detail.chain.includes(id)) };
}

function ofLength({ reply }: ChainOptions, run: FinishedRun, before: FinishedRun): string | undefined {
  const servers = serversIn(run);
  const former = serversIn(before).length;
  if (servers.length < 2 || servers.length === former) return undefined;
  // A repair matters more than the length.
  if (firstRemoval(run) || firstRemoval(before)) return undefined;
  if (stepsIn('update', run.trace).length === 0)
    return stepsIn('read', run.trace).length > 0
      ? 'Only writes pass along the chain: one server answers a read, however long the chain is.'
      : undefined;
  if (!stepsIn('update', run.trace).some(({ process }) => process === servers.at(-1))) return undefined;
  const way = `A write passes from server to server, so it crosses ${count(servers.length - 1, 'link')} to the tail instead of ${former - 1}`;
  if (run.scenario.flaws.includes('reply-from-head')) return `${way}, but the head does not wait for that.`;
  return reply === 'head' ? `${way}, and so does its ack.` : `${way}.`;
}

function ofTimeout(options: ChainOptions, former: number, run: FinishedRun, before: FinishedRun): string | undefined {
  const { detectAfter, heartbeat } = options;
  const removal = firstRemoval(run);
  const earlier = firstRemoval(before);
  if (earlier === undefined) {
    // A short timeout also shortens the lease.
    if (removal || leaseOf(options) !== leaseOf({ ...options, detectAfter: former })) return undefined;
    return run.scenario.faults.length === 0
      ? 'No server fails in this run, so the failure timeout never runs out.'
      : 'The timeout decides when a silent server is taken out of the chain, and with neither value does that happen.';
  }
  const who = listOf(earlier.servers);
  if (removal === undefined)
    return earlier.servers.every((server) => isHeardAgain(server, earlier.at, detectAfter, run))
      ? `The heartbeats of ${who} are back within ${lengthText(detectAfter)}, so the chain now stays as it is.`
      : undefined;
  // A controller that takes over counts the silence anew.
  const lastHeard = heardFrom(removal.servers[0] ?? '', run).findLast((at) => at <= removal.at) ?? 0;
  if (removal.at - lastHeard > detectAfter + 2 * heartbeat) return undefined;
  const shift = removal.at - earlier.at;
  return listOf(removal.servers) === who && shift !== 0 && Math.abs(shift - (detectAfter - former)) <= heartbeat
    ? `The chain goes on without ${who} after ${lengthText(detectAfter)} of silence: at ${timeText(removal.at)} instead of ${timeText(earlier.at)}.`
    : undefined;
}

function heardFrom(server: ProcessId, { trace }: FinishedRun): readonly number[] {
  return eventsOfKind(trace, 'receive')
    .filter((id) => trace.word(id) === 'Heartbeat' && trace.lanes[trace.from(id)] === server)
    .map((id) => trace.at(id));
}

/** Its silence around `time` is shorter than `timeout`. */
function isHeardAgain(server: ProcessId, time: number, timeout: number, run: FinishedRun): boolean {
  const heard = heardFrom(server, run);
  return (heard.find((at) => at > time) ?? Infinity) - (heard.findLast((at) => at <= time) ?? 0) <= timeout;
}
