/** The control plane takes silent servers out of the chain. */
import { say } from '#say';
import { commonValue } from '../../common/common-value.ts';
import type { Incident, ProcessId, Scenario, Tolerance, World } from '../../toolkit.ts';
import {
  durationsOnly,
  isServer,
  lengthText,
  listOf,
  majorityNeed,
  optionsGiven,
  reasonTable,
  statesIn,
  timeText,
} from '../../toolkit.ts';
import { isController } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { type messages, type steps, stepsIn } from '../algorithm/messages.ts';
import { hasLease } from '../algorithm/reads.ts';
import { serverIn } from '../algorithm/server.ts';
import { leaseOf } from '../algorithm/state.ts';

type Run = Incident<typeof messages, typeof steps>;

const isInChain = (id: ProcessId, scenario: Scenario): boolean => isServer(id, scenario) && !isController(id);

export const tolerance: Tolerance = {
  despite: ['reply-from-head', 'accept-stale-epoch', 'no-lease', 'serve-dirty'],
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
        const text = say`At ${timeText(at)}, ${process} takes ${listOf(without)} out of the chain, which goes on with ${listOf(chain)}.`;
        return { at, process, without, text };
      }),
  reasons: reasonTable<typeof messages, typeof steps>((when) => [
    when({ on: 'skew' }).tolerated(durationsOnly),
    when({ on: 'drift', process: isInChain })
      .and(({ fault, world }) => fault.kind === 'drift' && fault.ppm > 0 && usesLeases(world))
      .tolerated('A fast clock only makes {process} send heartbeats and repeats sooner, and end its read lease early.'),
    when({ on: 'duplicate', types: ['Update'] }).tolerated('Updates are numbered, so a server applies each only once.'),
    { provided: (run) => chainsIn(run).length > 0 },
    { names: { timeout: (run) => lengthText(timeoutIn(run)), lease: leaseIn, predecessor: refillerIn } },
    when({ on: 'silence', process: isController })
      .and(({ scenario }) => scenario.processes.filter(isController).length === 1)
      .ifHarmless(
        ({ process, world }) =>
          say`Reads and writes do not pass through ${process}, which only forms the chain${usesLeases(world) ? say` and renews the read leases` : ''}.`,
      ),
    when({ on: 'silence', process: isInChain })
      .and((run) => chainsIn(run).every(({ chain }) => !chain.includes(run.process)) && run.hit('Request').length === 0)
      .ifHarmless('{process} is already out of the chain, so no request depends on it.'),
    when({ on: 'silence', process: isInChain })
      .and((run) => isUnchanged(run) && chainsIn(run)[0]?.chain.includes(run.process) && isHeardInTime(run))
      .tolerated('{process} is back before the failure timeout of {timeout}, so the chain does not change.'),
    when({ on: 'wipe' }).tolerated(
      '{process} stays in the chain, but serves no request until {predecessor}, its predecessor, has sent it all updates.',
    ),
    when({ on: ['drop', 'delay', 'cut', 'partition'], types: ['Locate'] })
      .and(isAnsweredAnyway)
      .ifHarmless('{from} asks the control plane only to check the chain, and meanwhile uses the one it knows.'),
    when({ on: ['drop', 'delay', 'cut', 'partition'], hits: 'one', types: ['Alive'] })
      .and((run) => isUnchanged(run) && usesLeases(run.world))
      .ifHarmless('A lease lasts {lease}, and the answer to any later heartbeat renews it.'),
  ]),
};

function usesLeases(world: World): boolean {
  return world.processes.every(({ id }) => {
    const state = serverIn(world, id);
    return state === undefined || !hasLease(state, { now: state.leaseUntil + 1 });
  });
}

/** The chain that the control plane has when the fault begins, and its later ones. */
function chainsIn({ steps, at }: Run) {
  const all = steps('configure').filter(({ process }) => isController(process));
  const epoch = Math.max(0, ...all.filter((one) => one.at <= at).map(({ detail }) => detail.epoch));
  return all.map(({ detail }) => detail).filter((detail) => detail.epoch >= epoch);
}

const isUnchanged = (run: Run): boolean => new Set(chainsIn(run).map(({ epoch }) => epoch)).size === 1;
/** 0 unless the whole control plane has the same. */
const timeoutIn = ({ world }: Run): number =>
  commonValue(statesIn(controlPlane, world).map(({ options }) => options.detectAfter)) ?? 0;
const isHeardInTime = (run: Run): boolean =>
  run
    .received('Heartbeat')
    .some(({ from, at }) => from === run.process && run.until <= at && at <= run.at + timeoutIn(run));

function leaseIn({ world, scenario }: Run): string | undefined {
  const leases = scenario.processes.flatMap((id) => (isController(id) ? [] : [optionsGiven(scenario, id).lease]));
  if (new Set(leases).size > 1) return undefined;
  return commonValue(statesIn(controlPlane, world).map(({ options }) => lengthText(leaseOf(options))));
}

/** A server that has lost its disk keeps its place, and catches up from its predecessor. */
function refillerIn(run: Run): ProcessId | undefined {
  const [sync] = run.later('sync', run.process);
  const chains = chainsIn(run).filter(({ epoch }) => sync?.detail.last && epoch <= sync.detail.epoch);
  const [first, ...others] = new Set(chains.map(({ chain }) => chain[chain.indexOf(run.process) - 1]));
  return others.length === 0 ? first : undefined;
}

/** Each question for the chain that the fault hits goes out beside a request that a server carries out. */
function isAnsweredAnyway({ trace, hit, sent, from }: Run): boolean {
  return hit().every((locate) => {
    const request = sent('Request').findLast(({ id }) => id < locate.id && trace.cause(id) === trace.cause(locate.id));
    const replies = sent('Reply').filter(({ to, payload }) => to === from && payload.done);
    return locate.from === from && replies.some(({ payload }) => payload.request === request?.payload.request);
  });
}
