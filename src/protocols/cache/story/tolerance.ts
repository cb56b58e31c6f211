/** The cache holds only copies, and the database backs up each writer's delete. */
import {
  type EventId,
  type Fault,
  type RunSoFar,
  type Tolerance,
  type Trace,
  tolerated,
} from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  ofFault(fault, run) {
    const [send] = run.hit;
    if (fault.kind === 'trigger')
      return tolerated(
        fault.timer === 'sendDeletes' && `A delete only removes a copy, so ${DATABASE} may send it at any time.`,
      );
    if (fault.kind === 'duplicate') return tolerated(send !== undefined && ofCopy(send, run.trace));
    return tolerated(ofOutage(fault, run) ?? (send !== undefined && fault.kind !== 'delay' && ofLoss(send, run.trace)));
  },
};

function ofOutage(fault: Fault, { trace }: RunSoFar): string | undefined {
  if (fault.kind !== 'crash' && fault.kind !== 'wipe' && fault.kind !== 'isolate') return undefined;
  const until = endOf(fault) ?? Infinity;
  if (fault.process === CACHE)
    return fault.kind === 'isolate'
      ? undefined
      : `${CACHE} holds only copies, and a reader can always get the value from ${DATABASE}.`;
  if (fault.process !== DATABASE || fault.kind === 'wipe') return undefined;
  const isMeanwhile = ({ at }: { readonly at: number }) => at > fault.at && at < until;
  const isSpared =
    stepsIn('hit', trace).some(isMeanwhile) &&
    !stepsIn('miss', trace).some(isMeanwhile) &&
    trace.steps('retry').length === 0;
  return isSpared ? `The reads in that time are hits, so they do not need ${DATABASE}.` : undefined;
}

function ofLoss(send: EventId, trace: Trace): string | undefined {
  const message = messageAt(trace, send);
  if (message === undefined) return undefined;
  const [from, to] = [trace.from(send), trace.to(send)].map((lane) => trace.lanes[lane]);
  const deletes = stepsIn('delete', trace).filter(({ detail }) => detail.key === message.payload.key);
  const isBackedUp = deletes.some(({ id, detail }) => id > send && detail.by === DATABASE);
  switch (message.type) {
    case 'Set':
      return `A set only fills ${CACHE}: without it the lease expires, and a later reader asks ${DATABASE} again.`;
    case 'Delete':
      if (from === DATABASE) return `${DATABASE} repeats a delete until ${CACHE} confirms it.`;
      return isBackedUp
        ? `${DATABASE} sends its own delete after each write, and that one reaches ${CACHE}.`
        : undefined;
    case 'Ack':
      return to === DATABASE
        ? `${DATABASE} repeats a delete until ${CACHE} confirms it, and a second delete can only remove a copy.`
        : `${CACHE} has already handled the delete, so ${to} can go on without the confirmation.`;
    case 'Get':
    case 'Hit':
    case 'Miss':
    case 'Wait':
      return `A reader that gets no answer from ${CACHE} times out, and asks ${DATABASE} instead.`;
    default:
      return undefined;
  }
}

function ofCopy(send: EventId, trace: Trace): string | undefined {
  const type = trace.word(send);
  if (type === 'Set') return `A lease allows only one set, so ${CACHE} refuses the second.`;
  if (type === 'Delete')
    return `A second delete can only remove a copy, which a reader can get from ${DATABASE} again.`;
  return type === 'Update'
    ? `${DATABASE} remembers each client’s last request, so it commits the write only once.`
    : undefined;
}
