/** A law that skips cases, or loops over what it finds, counts what it has checked (docs/dev/laws.md). */
import { expect, it } from 'vitest';

export function counter() {
  const counts = new Map<string, number>();
  return {
    add(what: string, count = 1): void {
      counts.set(what, (counts.get(what) ?? 0) + count);
    },
    /** Adds a test, which must be the file's last. A few chosen protocols may rightly have nothing to check. */
    atLeast(floors: Readonly<Record<string, number>>): void {
      it.runIf(process.env.LIGHTCONE_ONLY === undefined)('has had enough to check', () => {
        for (const [what, least] of Object.entries(floors))
          expect.soft(counts.get(what) ?? 0, what).toBeGreaterThanOrEqual(least);
      });
    },
  };
}
