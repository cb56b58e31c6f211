/** The cache holds only copies, and the database backs up each writer's delete. */

import { say, type Words } from '#say';
import type { EventId, Fault, RunSoFar, Tolerance, Trace } from '../../../core/sim/define.ts';
import { endOf } from '../../../core/sim/engine/script.ts';
import { CACHE, DATABASE } from '../algorithm/cast.ts';
import { messageAt, stepsIn } from '../algorithm/messages.ts';
import { sendBehind } from './history.ts';

export const tolerance: Tolerance = {
  despite: ['no-lease', 'set-on-write', 'delete-before-commit'],
  ofFault(fault, run) {
    const [send] = run.hit;
    if (fault.kind === 'trigger')
      return (
        fault.timer === 'sendDeletes' && say`A delete only removes a copy, so ${DATABASE} may send it at any time.`
      );
    if (fault.kind === 'duplicate') return send !== undefined && ofCopy(send, run.trace);
    const losses = fault.kind === 'delay' ? [] : run.hit.map((id) => ofLoss(id, run.trace));
    return ofOutage(fault, run) ?? (losses.every(Boolean) && losses[0]);
  },
};

function ofOutage(fault: Fault, { trace }: RunSoFar): Words | undefined {
  if (fault.kind !== 'crash' && fault.kind !== 'wipe' && fault.kind !== 'isolate') return undefined;
  const until = endOf(fault) ?? Infinity;
  if (fault.process === CACHE)
    return fault.kind === 'isolate' || trace.steps('give-up').length > 0
      ? undefined
      : say`${CACHE} holds only copies, and a reader can get the value from ${DATABASE}.`;
  if (fault.process !== DATABASE || fault.kind === 'wipe') return undefined;
  const isMeanwhile = ({ at }: { readonly at: number }) => at > fault.at && at < until;
  const isSpared =
    stepsIn('hit', trace).some(isMeanwhile) &&
    !stepsIn('miss', trace).some(isMeanwhile) &&
    !stepsIn('bypass', trace).some(isMeanwhile) &&
    trace.steps('retry').length + trace.steps('give-up').length === 0;
  return isSpared ? say`The reads in that time are hits, so they do not need ${DATABASE}.` : undefined;
}

function ofLoss(send: EventId, trace: Trace): Words | undefined {
  const message = messageAt(trace, send);
  if (message === undefined) return undefined;
  const [from, to] = [trace.from(send), trace.to(send)].map((lane) => trace.lanes[lane]);
  const deletes = stepsIn('delete', trace).filter(({ detail }) => detail.key === message.payload.key);
  const isBackedUp = deletes.some(({ id, detail }) => id > send && detail.by === DATABASE);
  const client = from === CACHE ? to : from;
  const goesOn = stepsIn('bypass', trace).some(({ id, process }) => id > send && process === client);
  switch (message.type) {
    case 'Set':
      return say`A set only fills ${CACHE}: without it, a later reader just asks ${DATABASE} again.`;
    case 'Delete':
      if (from === DATABASE)
        return isBackedUp ? say`${DATABASE} repeats a delete until ${CACHE} confirms it.` : undefined;
      return isBackedUp
        ? say`${DATABASE} sends its own delete after each write, and that one reaches ${CACHE}.`
        : undefined;
    case 'Ack':
      if (to === DATABASE)
        return say`${DATABASE} repeats a delete until ${CACHE} confirms it, and a second delete can only remove a copy.`;
      return goesOn && deletes.some(({ id }) => trace.cause(id) === trace.cause(send))
        ? say`${CACHE} has already handled the delete, so ${to} can go on without the confirmation.`
        : undefined;
    case 'Get':
    case 'Hit':
    case 'Miss':
    case 'Wait':
      return goesOn
        ? say`A reader that gets no answer from ${CACHE} times out, and asks ${DATABASE} instead.`
        : undefined;
    default:
      return undefined;
  }
}

function ofCopy(send: EventId, trace: Trace): Words | undefined {
  const type = trace.word(send);
  if (type === 'Set') {
    const count = (name: 'store' | 'refuse') => trace.steps(name).filter((id) => sendBehind(id, trace) === send).length;
    return count('store') === 1 && count('refuse') > 0
      ? say`A lease allows only one set, so ${CACHE} refuses the second.`
      : undefined;
  }
  if (type === 'Delete')
    return say`A second delete can only remove a copy, which a reader can get from ${DATABASE} again.`;
  return type === 'Update'
    ? say`${DATABASE} remembers each client’s last request, so it commits the write only once.`
    : undefined;
}
