/** Chooses the few claims that are listed first. */
import type { ShownClaim } from '../../../story/standing.ts';

const MAX_CLAIMS = 3;

/**
 * Ranks broken claims first, then warnings, then claims broken before an edit, then those that the gallery run lists.
 * Without such a list, the protocol's claims follow, applicable ones first.
 */
export function keyClaims(
  claims: readonly ShownClaim[],
  brokenBefore: readonly string[],
  listed: readonly string[] | undefined,
): readonly ShownClaim[] {
  const all = (test: (claim: ShownClaim) => boolean) => claims.filter(test);
  const usual = listed?.flatMap((id) => all(({ verdict }) => verdict.claim === id)) ?? [
    ...all(({ standing }) => standing !== 'inapplicable'),
    ...claims,
  ];
  const ranked = new Set([
    ...all(({ standing }) => standing === 'broken'),
    ...all(({ standing }) => standing === 'warning'),
    ...all(({ verdict }) => brokenBefore.includes(verdict.claim)),
    ...usual,
  ]);
  return [...ranked].slice(0, MAX_CLAIMS);
}
