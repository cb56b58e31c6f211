/** Converts between a test's history and the forms of `check`. */
import type { HistoryOperation } from '../../../core/check/recorded-history.ts';
import type { HistoryVerdict } from '../../../core/check/verdict.ts';
import type { Finding, TestOperation } from './workload.ts';

/** An operation of unknown outcome may still take effect after its client gave up, so it has no `return`. */
export function recorded<const Fields extends Pick<HistoryOperation, 'op'> & Partial<HistoryOperation>>(
  { client, invoke, return: end, status, final }: TestOperation,
  fields: Fields,
): Omit<HistoryOperation, 'op'> & Pick<Fields, 'op'> {
  return { client, key: '', invoke, return: status === 'unknown' ? null : end, status, final, result: null, ...fields };
}

export function findingOf(found: HistoryVerdict): Finding {
  return {
    verdict: found.verdict,
    message: found.message,
    operations: found.verdict === 'violated' ? found.conflict : [],
  };
}

/** The first violation, or else the first undecided finding. */
export function worstOf<Found extends Finding>(findings: readonly Found[]): Found | undefined {
  return (
    findings.find(({ verdict }) => verdict === 'violated') ?? findings.find(({ verdict }) => verdict === 'undecided')
  );
}
