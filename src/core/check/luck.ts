/**
 * An algorithm that breaks ties by random waits can collide any number of times in a row. It finishes with
 * probability 1, but by no deadline. So a deadline that was missed through such collisions refutes nothing.
 */
import type { Bilingual } from '#language';
import type { Micros, TrueTime } from '../model/scenario.ts';
import type { TraceEvent } from '../model/trace/trace-event.ts';
import { undecided } from '../sim/define/finding.ts';
import type { Finding, LiveWorld, Monitor } from '../sim/protocol/claims.ts';

/** How many of the latest attempts tell why a deadline was missed. */
const RECENT = 20;

/** One try to make progress, such as a term or a ballot. */
export interface Attempt {
  readonly id: string;
  /** A rival has spoiled it, and random waits decide whether that happens again. */
  readonly isUnlucky: boolean;
  /** A rival that comes later than this after its start should have heard of it, so that is no bad luck. */
  readonly window?: Micros;
}

interface Contest {
  /** The attempt that an event of the claim begins, or tells more about. */
  attemptAt(world: LiveWorld, event: TraceEvent): Attempt | undefined;
  readonly whySlow: () => string | Bilingual;
}

interface Memory<Inner> {
  readonly inner: Inner;
  readonly attempts: readonly (Attempt & { readonly at: TrueTime })[];
}

/** Leaves the claim undecided while attempts go on and most of them are unlucky. */
export function unlessUnlucky<Inner>(
  monitor: Omit<Monitor<Inner>, 'afterStep' | 'judgeInitial'>,
  { attemptAt, whySlow }: Contest,
): Monitor<Memory<Inner>> {
  return {
    ...monitor,
    start: { inner: monitor.start, attempts: [] },
    observe(before, world, event) {
      const memory = withAttempt(before, attemptAt(world, event), world.now);
      const [inner, finding] = monitor.observe(memory.inner, world, event);
      // The claim forgets a violation that is excused, so it reports it again at the next event.
      return isExcused(finding, memory, world) ? [memory, undecided(whySlow())] : [{ ...memory, inner }, finding];
    },
    conclude(memory, world) {
      const finding = monitor.conclude?.(memory.inner, world);
      return isExcused(finding, memory, world) ? undecided(whySlow()) : finding;
    },
    inapplicable: ({ inner }, run) => monitor.inapplicable?.(inner, run),
  };
}

function withAttempt<Inner>(memory: Memory<Inner>, attempt: Attempt | undefined, at: TrueTime): Memory<Inner> {
  if (attempt === undefined) return memory;
  const { inner, attempts } = memory;
  const known = attempts.find(({ id }) => id === attempt.id);
  if (known === undefined) return { inner, attempts: [...attempts, { ...attempt, at }].slice(-RECENT) };
  if (known.isUnlucky || !attempt.isUnlucky || at - known.at > (attempt.window ?? at)) return memory;
  return { inner, attempts: attempts.map((one) => (one === known ? { ...known, ...attempt } : one)) };
}

function isExcused(finding: Finding | undefined, { attempts }: Memory<unknown>, { now }: LiveWorld): boolean {
  if (finding?.holds !== false) return false;
  const first = attempts[0]?.at ?? 0;
  const last = attempts.at(-1)?.at ?? 0;
  const goesOn = now - last < last - first;
  return goesOn && 2 * attempts.filter(({ isUnlucky }) => isUnlucky).length > attempts.length;
}
