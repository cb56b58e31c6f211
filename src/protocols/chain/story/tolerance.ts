/** The control plane takes silent servers out of the chain. */

import { say, type Words } from '#say';
import { lengthText, listOf, timeText } from '../../../core/base/words.ts';
import {
  durationsOnly,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  ifHarmless,
  majorityNeed,
  silences,
  statesIn,
  type Tolerance,
  type Trace,
  type Why,
  type World,
} from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { isController } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { type Announced, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { hasLease } from '../algorithm/reads.ts';
import { serverIn } from '../algorithm/server.ts';
import { leaseOf } from '../algorithm/state.ts';

export const tolerance: Tolerance = {
  despite: ['reply-from-head', 'accept-stale-epoch', 'no-lease', 'serve-dirty'],
  ofFault,
  needs: ({ scenario, world }) => {
    const controllers = scenario.processes.filter(isController);
    const rule = (count: number) =>
      `${usesLeases(world) ? 'repairs and read leases' : 'repairs'} need ${controllers.length > 1 ? `${count}, a majority` : 'the controller'}`;
    return [majorityNeed(controllers, 'controllers', rule)];
  },
  recoveries: ({ trace }) =>
    stepsIn('configure', trace)
      .filter(({ process }) => isController(process))
      .flatMap(({ at, process, detail: { chain, epoch } }, index, all) => {
        const former = all[index - 1]?.detail;
        if (former?.epoch !== epoch - 1) return [];
        const without = former.chain.filter((id) => !chain.includes(id));
        return {
          at,
          process,
          without,
          text: say`At ${timeText(at)}, ${process} takes ${listOf(without)} out of the chain, which goes on with ${listOf(chain)}.`,
        };
      }),
  ofClock: (fault, { world }) =>
    durationsOnly(fault) ||
    (fault.kind === 'drift' &&
      fault.ppm > 0 &&
      serverIn(world, fault.process) !== undefined &&
      usesLeases(world) &&
      say`A fast clock only makes ${fault.process} send heartbeats and repeats sooner, and end its read lease early.`),
};

function usesLeases(world: World): boolean {
  return world.processes.every(({ id }) => {
    const state = serverIn(world, id);
    return state === undefined || !hasLease(state, { now: state.leaseUntil + 1 });
  });
}

function ofFault(fault: Fault, run: FaultedRun): Why {
  const { trace, world, hit, hitsOnly } = run;
  const options = statesIn(controlPlane, world)[0]?.options;
  if (options === undefined) return undefined;
  const chains = chainsSince(fault, trace);
  const isUnchanged = chains.every(({ epoch }) => epoch === chains[0]?.epoch);
  if (silences(fault)) return ofOutage(fault, fault.process, options.detectAfter, run);
  if (fault.kind === 'wipe') return tellRefill(fault, trace);
  if (fault.kind === 'duplicate')
    return hitsOnly('Update') && 'Updates are numbered, so a server applies each only once.';
  if (hitsOnly('Locate') && isAnsweredAnyway(run))
    return ifHarmless(
      say`${trace.lanes[trace.from(hit[0] ?? 0)]} asks the control plane only to check the chain, and meanwhile uses the one it knows.`,
    );
  const isRenewed = isUnchanged && hitsOnly('Alive') && hit.length === 1 && usesLeases(world);
  return ifHarmless(
    isRenewed && say`A lease lasts ${lengthText(leaseOf(options))}, and the answer to any later heartbeat renews it.`,
  );
}

/** The chain that the control plane has when the fault begins, and its later ones. */
function chainsSince({ at }: Fault, trace: Trace): readonly Announced[] {
  const all = stepsIn('configure', trace).filter(({ process }) => isController(process));
  const epoch = Math.max(0, ...all.filter((one) => one.at <= at).map(({ detail }) => detail.epoch));
  return all.map(({ detail }) => detail).filter((detail) => detail.epoch >= epoch);
}

function ofOutage(fault: Fault, process: string, timeout: number, run: FaultedRun): Why {
  const { scenario, trace, world, hit } = run;
  const chains = chainsSince(fault, trace);
  if (!scenario.processes.includes(process) || chains.length === 0) return undefined;
  if (isController(process)) {
    if (scenario.processes.filter(isController).length > 1) return undefined;
    const leases = usesLeases(world) ? say` and renews the read leases` : '';
    return ifHarmless(say`Reads and writes do not pass through ${process}, which only forms the chain${leases}.`);
  }
  if (chains.every(({ chain }) => !chain.includes(process)))
    return hit.some((id) => trace.word(id) === 'Request')
      ? undefined
      : ifHarmless(say`${process} is already out of the chain, so no request depends on it.`);
  const until = endOf(fault) ?? Infinity;
  const isHeard = eventsOfKind(trace, 'receive').some(
    (id) =>
      trace.at(id) >= until &&
      trace.at(id) <= fault.at + timeout &&
      trace.word(trace.cause(id)) === 'Heartbeat' &&
      trace.lanes[trace.from(id)] === process,
  );
  return (
    isHeard &&
    chains.every(({ epoch }) => epoch === chains[0]?.epoch) &&
    say`${process} is back before the failure timeout of ${lengthText(timeout)}, so the chain does not change.`
  );
}

/** A server that has lost its disk keeps its place, and catches up from its predecessor. */
function tellRefill(fault: Extract<Fault, { kind: 'wipe' }>, trace: Trace): Words | undefined {
  const { process } = fault;
  const chains = chainsSince(fault, trace);
  const sync = stepsIn('sync', trace, { process }).find(({ at }) => at > fault.at);
  if (!sync?.detail.last) return undefined;
  const [first, ...later] = chains
    .filter(({ epoch }) => epoch <= sync.detail.epoch)
    .map(({ chain }) => chain[chain.indexOf(process) - 1]);
  return first !== undefined && later.every((one) => one === first)
    ? say`${process} stays in the chain, but serves no request until ${first}, its predecessor, has sent it all updates.`
    : undefined;
}

/** Each question for the chain that the fault hits goes out beside a request that a server carries out. */
function isAnsweredAnyway({ trace, hit }: FaultedRun): boolean {
  const sends = eventsOfKind(trace, 'send');
  return hit.every((locate) => {
    const request = sends.findLast(
      (id) => id < locate && trace.cause(id) === trace.cause(locate) && trace.word(id) === 'Request',
    );
    const number = request === undefined ? undefined : payloadAt('Request', trace, request)?.request;
    return (
      trace.from(locate) === trace.from(hit[0] ?? locate) &&
      sends.some((id) => {
        const reply = trace.to(id) === trace.from(locate) ? payloadAt('Reply', trace, id) : undefined;
        return reply?.done && reply.request === number;
      })
    );
  });
}
