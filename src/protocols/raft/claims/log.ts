/** Claims about logs alone (Raft §5.3, figure 3). */

import { bilingual } from '#language';
import type { EventId, Monitor, ProcessId, Step } from '../../toolkit.ts';
import { broken, hash, PersistentMap, PersistentVector } from '../../toolkit.ts';
import { mismatchIn } from '../algorithm/initial.ts';
import { entryAt, type Log, lastIndex, termAt } from '../algorithm/log.ts';
import { describeEntry, type steps } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';
import { contextOf, evidence } from './finding.ts';

/** Memory: by process, the event by which it became leader; null: it does not lead. */
export const leaderAppendOnly: Monitor<PersistentMap<EventId | null>> = {
  id: 'leader-append-only',
  claim: 'A leader never removes or overwrites entries of its own log.',
  type: 'safety',
  source: 'Raft §5.3, figure 3',
  on: ['role', 'truncate', 'crash'],
  start: PersistentMap.empty(),
  observe(leading, _, event) {
    const { process = '' } = event;
    if (event.kind === 'crash') return [leading.set(process, null), undefined];
    if (event.kind !== 'step') return [leading, undefined];
    if (event.name === 'role')
      return [leading.set(process, event.detail.role === 'leader' ? event.id : null), undefined];
    const elected = leading.get(process) ?? null;
    if (elected === null) return [leading, undefined];
    const message = bilingual(strings.leaderRemoved, process, Number(event.detail.from));
    return [leading, broken([elected, event.id], message)];
  },
};

interface Prefixes {
  /** By process: for each index a digest of the log up to it. By `index/term`: the same of a snapshot. */
  readonly chains: PersistentMap<PersistentVector<number>>;
  /** By `index/term`: the digest seen first, and where. Kept after a truncation: an index and a term name one entry for good. */
  readonly seen: PersistentMap<{ readonly digest: number; readonly process: ProcessId; readonly event?: EventId }>;
}

export const logMatching: Monitor<Prefixes, Step<typeof steps, 'append' | 'truncate' | 'snapshot' | 'install'>> = {
  id: 'log-matching',
  claim: 'If two logs have an entry with the same index and term, they are the same up to it.',
  type: 'safety',
  source: 'Raft §5.3, figure 3',
  on: ['append', 'truncate', 'snapshot', 'install'],
  start: { chains: PersistentMap.empty(), seen: PersistentMap.empty() },
  judgeInitial(world) {
    const logs = world.processes.map((process) => [process, contextOf(world, process).log] as const);
    let { seen } = logMatching.start;
    for (const [process, log] of logs) {
      const chain = chainOf(log, lastIndex(log));
      for (let index = 1; index <= chain.length; index += 1)
        seen = seen.set(`${index}/${termAt(log, index)}`, { digest: chain.get(index - 1) ?? 0, process });
    }
    const mismatch = mismatchIn(logs);
    return [{ ...logMatching.start, seen }, mismatch && broken([], bilingual(strings.initialLogsDiffer, ...mismatch))];
  },
  observe(prefixes, world, step) {
    const { chains, seen } = prefixes;
    const { process } = step;
    if (step.name === 'snapshot' || step.name === 'install') {
      const key = `${step.detail.index}/${step.detail.term}`;
      const { log } = contextOf(world, process);
      const chain = chains.get(step.name === 'install' ? key : process) ?? chainOf(log, lastIndex(log));
      return [{ chains: chains.set(process, chain).set(key, chain.take(step.detail.index)), seen }, undefined];
    }
    const index = step.name === 'truncate' ? step.detail.from : step.detail.index;
    // Entries of the scenario's `initial` made no step: they are read off the log once. What a stimulus does
    // to a log begins at `index`, so that the log after it is what it was up to there.
    const before = chains.get(process) ?? chainOf(contextOf(world, process).log, index - 1);
    if (step.name === 'truncate') return [{ chains: chains.set(process, before.take(index - 1)), seen }, undefined];
    const { term, value } = step.detail;
    const digest = link(before, index, term, value);
    const key = `${index}/${term}`;
    const first = seen.get(key);
    const next = {
      chains: chains.set(process, before.take(index - 1).push(digest)),
      seen: first === undefined ? seen.set(key, { digest, process, event: step.id }) : seen,
    };
    if (first === undefined || first.digest === digest) return [next, undefined];
    const message = bilingual(strings.logsDiffer, first.process, process, term, index);
    return [next, broken(evidence(first, step.id), message)];
  },
};

function chainOf(log: Log, length: number): PersistentVector<number> {
  let chain = PersistentVector.empty<number>();
  for (let index = 1; index <= Math.min(length, lastIndex(log)); index += 1) {
    const entry = entryAt(log, index);
    chain = chain.push(link(chain, index, entry?.term ?? 0, entry === undefined ? null : describeEntry(entry)));
  }
  return chain;
}

/** The digest at `index` from the one before it and the entry there. */
function link(chain: PersistentVector<number>, index: number, term: number, value: string | null): number {
  return hash(chain.get(index - 2) ?? 0, `${term}:${value}`);
}
