/** A backup: it copies the primary's log, and gives up the entries that a new primary lacks. */
import type { Effect, Reaction } from '../../toolkit.ts';
import { appended, entriesAfter, epochAt, lastPossibleMatch } from './log.ts';
import { type Of, send, step } from './messages.ts';
import { VIEW_CHANGE } from './options.ts';
import { releaseReads } from './reads.ts';
import { rule, type Server } from './state.ts';

export const acceptsLog = rule('accepts-log', {
  says: 'It knows of no newer epoch than the sender’s.',
  source: VIEW_CHANGE,
  facts: ['epoch', 'myEpoch'],
  is: 'epoch >= myEpoch',
});

/** A primary gives way only to a newer one. */
export function rejectsLog(state: Server, { payload }: Of<'Append'>): boolean {
  return state.primary === state.id ? payload.epoch <= state.epoch : !acceptsLog(state, payload);
}

export function copy(state: Server, event: Of<'Append'>): Reaction<Server> {
  const { log } = state;
  const { epoch, after, afterEpoch, entries } = event.payload;
  if (state.divergesAt > 0) return [state, []];
  // An epoch has one primary, so two logs with the same epoch at an index agree up to it.
  if (epochAt(log, after) !== afterEpoch) {
    const length = lastPossibleMatch(log, after, afterEpoch);
    return [state, [send(event.from, 'Mismatch', { epoch, length, lastEpoch: epochAt(log, length) })]];
  }
  // An Append of the same primary may come late, and must not shorten the log.
  if (state.logEpoch === epoch) return extend(state, event, []);
  let common = after;
  while (entries[common - after]?.epoch === epochAt(log, common + 1)) common += 1;
  if (common === log.length) return extend(state, event, []);
  const tail = { index: common + 1, writes: log.length - common };
  if (!state.options.rollback) return [{ ...state, divergesAt: tail.index }, [step('diverge', tail)]];
  const rolledBack = entriesAfter(log, common);
  const shortened = { ...state, log: log.take(common), commit: Math.min(state.commit, common), rolledBack };
  return extend(shortened, event, [step('rollback', tail)]);
}

/** The entries are on stable storage before the backup confirms them. */
function extend(state: Server, { from, payload }: Of<'Append'>, before: readonly Effect[]): Reaction<Server> {
  const { epoch, after, entries } = payload;
  const fresh = entries.slice(state.log.length - after);
  const log = fresh.reduce(appended, state.log);
  return releaseReads({ ...state, log, logEpoch: epoch, commit: Math.max(state.commit, payload.commit) }, [
    ...before,
    ...(fresh.length === 0 ? [] : [step('copy', { index: state.log.length + 1, writes: fresh.length })]),
    send(from, 'Ack', { epoch, length: log.length, received: entries.length }),
  ]);
}
