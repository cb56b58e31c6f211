/** Stable storage given by a scenario: `term`, `votedFor`, `log` as the terms of its entries (figure 7). */

import type { EarlierWrite, Json, ProcessId, Result, Scenario } from '../../toolkit.ts';
import { fail, NO_CHANGES, ok } from '../../toolkit.ts';
import { isUpToDate } from './election.ts';
import { append, EMPTY_LOG, type Log, lastIndex, termAt } from './log.ts';
import { isQuorum, isVoter } from './quorum.ts';
import { firstConfiguration, type Persistent } from './state.ts';
import * as strings from './strings.ts';

const FIELDS = ['term', 'votedFor', 'log'];
const MAX_ENTRIES = 1000;

export function parseInitial(values: Readonly<Record<string, Json>>): Result<Persistent, string> {
  const unknown = Object.keys(values).find((name) => !FIELDS.includes(name));
  if (unknown !== undefined) return fail(`"${unknown}" is nothing Raft stores (${FIELDS.join(', ')})`);
  const terms: readonly Json[] = values.log === undefined ? [] : Array.isArray(values.log) ? values.log : [values.log];
  if (terms.length > MAX_ENTRIES) return fail(`log has more than ${MAX_ENTRIES} entries`);
  let previous = 1;
  let log: Log = EMPTY_LOG;
  for (const term of terms) {
    if (!isTerm(term) || term < previous) return fail('log must be terms from 1 that never fall, such as 1,1,2');
    previous = term;
    const value = `${term}.${lastIndex(log) + 1}`;
    log = append(log, {
      term,
      command: { op: 'write', key: 'x', value, expected: null, client: 'initial', request: lastIndex(log) + 1 },
    });
  }
  const term = values.term ?? (terms.length === 0 ? 0 : previous);
  if (!isTerm(term) || (terms.length > 0 && term < previous))
    return fail('term must be a whole number, no less than the last term of the log');
  const votedFor = values.votedFor ?? null;
  if (votedFor !== null && typeof votedFor !== 'string') return fail('votedFor must be a process');
  return ok({ term, votedFor, log });
}

function isTerm(value: Json): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 1_000_000;
}

/** Nobody is known to have got an answer for an initial entry. */
export function earlierWrites({ initial }: Pick<Scenario, 'initial'>): readonly EarlierWrite[] {
  const values = Object.values(initial).flatMap(({ log = [] }) =>
    [log].flat().map((term, place) => `${term}.${place + 1}`),
  );
  return [...new Set(values)].map((value) => ({ key: 'x', value, isFinished: false }));
}

/** The first two logs that break log matching. An initial entry is determined by its index and term. */
export function mismatchIn(logs: readonly (readonly [ProcessId, Log])[]) {
  for (const [place, [first, one]] of logs.entries())
    for (const [second, other] of logs.slice(place + 1))
      for (let index = 2; index <= Math.min(lastIndex(one), lastIndex(other)); index += 1)
        if (termAt(one, index) === termAt(other, index) && termAt(one, index - 1) !== termAt(other, index - 1))
          return [first, second, termAt(one, index), index, index - 1] as const;
  return undefined;
}

/** Whoever wrote an entry had the votes of a majority in its term, so nobody else can win that term any more. */
export function whyImpossibleStart({ processes, initial, options }: Scenario): string | undefined {
  const servers = processes.flatMap((id) => {
    const stored = parseInitial(initial[id] ?? {});
    return stored.ok ? [{ id, self: { rules: NO_CHANGES }, ...stored.value }] : [];
  });
  if (mismatchIn(servers.map(({ id, log }) => [id, log])) !== undefined) return strings.impossibleLogs;
  const lastTerm = (log: Log) => termAt(log, lastIndex(log));
  const holder = servers.reduce((one, other) => (lastTerm(other.log) > lastTerm(one.log) ? other : one));
  const term = lastTerm(holder.log);
  const configuration = firstConfiguration(processes, Number(options.spares ?? 0));
  const rival = servers.find(({ id, log, term: own }) => {
    const voters = servers
      .filter((one) => one.term < term || (one.term === term && (one.votedFor ?? id) === id))
      .filter((one) => isUpToDate(one, { lastIndex: lastIndex(log), lastTerm: lastTerm(log) }));
    return (
      own < term &&
      isVoter(configuration, id) &&
      isQuorum(
        configuration,
        voters.map((one) => one.id),
      )
    );
  });
  return rival && strings.impossibleTerms(holder.id, term, rival.id);
}
