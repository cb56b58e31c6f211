/** The control plane takes silent servers out of the chain. */
import { lengthText, listOf, timeText } from '../../../core/base/words.ts';
import {
  durationsOnly,
  type EventId,
  type Fault,
  majorityNeed,
  statesIn,
  type Tolerance,
  type Trace,
  tolerated,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { endsOf } from '../../../story/find-messages.ts';
import { isController } from '../algorithm/configuration.ts';
import { controlPlane } from '../algorithm/control-plane.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { leaseOf } from '../algorithm/state.ts';

type FaultedRun = Parameters<NonNullable<Tolerance['ofFault']>>[1];

export const tolerance: Tolerance = {
  ofFault,
  needs: ({ scenario }) => {
    const controllers = scenario.processes.filter(isController);
    const rule = (count: number) =>
      `repairs and read leases need ${controllers.length > 1 ? `${count}, a majority` : 'the controller'}`;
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
          text: `At ${timeText(at)}, ${process} takes ${listOf(without)} out of the chain, which goes on with ${listOf(chain)}.`,
        };
      }),
  ofClock: durationsOnly,
};

function ifHarmless(text: string): Why {
  return { text, isTolerated: true, isOnlyIfHarmless: true };
}

function ofFault(fault: Fault, { scenario, trace, world, hit }: FaultedRun): Why | undefined {
  const options = statesIn(controlPlane, world)[0]?.options;
  if (options === undefined) return undefined;
  const hitsOnly = (...types: string[]) => hit.length > 0 && hit.every((id) => types.includes(trace.word(id)));
  const chains = stepsIn('configure', trace, { since: fault.at });
  const isUnchanged = chains.every(({ detail }) => detail.epoch === chains[0]?.detail.epoch);
  const timeout = lengthText(options.detectAfter);
  if (['crash', 'pause', 'isolate'].includes(fault.kind) && 'process' in fault) {
    const { process } = fault;
    if (!scenario.processes.includes(process) || chains.length === 0) return undefined;
    if (isController(process))
      return scenario.processes.filter(isController).length === 1
        ? ifHarmless(
            `Reads and writes do not pass through ${process}, which only forms the chain and renews the read leases.`,
          )
        : undefined;
    if (chains.every(({ detail }) => !detail.chain.includes(process)))
      return ifHarmless(`${process} is already out of the chain, so no request depends on it.`);
    const isBrief = 'until' in fault && fault.until !== undefined && fault.until - fault.at < options.detectAfter;
    return tolerated(
      isBrief &&
        isUnchanged &&
        `${process} is back before the failure timeout of ${timeout}, so the chain does not change.`,
    );
  }
  if (fault.kind === 'duplicate')
    return tolerated(hitsOnly('Update') && 'Updates are numbered, so a server applies each only once.');
  if (hitsOnly('Heartbeat', 'Alive') && isUnchanged && (hitsOnly('Heartbeat') || hit.length === 1))
    return ifHarmless(
      hitsOnly('Alive')
        ? `A lease lasts ${lengthText(leaseOf(options))}, and the answer to any later heartbeat renews it.`
        : `A server is taken out of the chain only after ${timeout} without a heartbeat, and that does not happen.`,
    );
  const [send] = hit;
  return fault.kind === 'drop' && send !== undefined && isUnchanged ? tolerated(tellMadeUp(send, trace)) : undefined;
}

/** How the chain makes up for a lost update or ack. */
function tellMadeUp(send: EventId, trace: Trace): string | undefined {
  const { from, to } = endsOf(trace, send);
  const later = Array.from({ length: trace.length - send - 1 }, (_, index) => send + 1 + index).filter(
    (id) => trace.kind(id) === 'send' && trace.from(id) === trace.from(send) && trace.to(id) === trace.to(send),
  );
  const seq = payloadAt('Update', trace, send)?.update.seq;
  if (seq !== undefined && later.some((id) => payloadAt('Update', trace, id)?.update.seq === seq))
    return `${from} keeps each update until its ack comes, so it sends this one to ${to} again.`;
  const ack = payloadAt('Ack', trace, send);
  const [next] = later.flatMap((id) => payloadAt('Ack', trace, id) ?? []);
  if (ack === undefined || next === undefined) return undefined;
  return next.seq > ack.seq
    ? 'An ack covers all earlier updates, so the next ack makes up for this one.'
    : `${to} repeats an update until it has the ack, so ${from} acknowledges it again.`;
}
