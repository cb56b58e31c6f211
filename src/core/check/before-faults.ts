/**
 * A fault does not excuse a deadline that was missed before it. So a liveness claim is also judged as if the run had
 * ended just before each fault. Such a failure stands until the claim is upheld.
 */
import { present } from '../base/assert.ts';
import type { ProcessId } from '../model/scenario.ts';
import { undecided } from '../sim/define/finding.ts';
import type { Claim, Finding, LiveWorld } from '../sim/protocol/claims.ts';

type Conditions = Pick<LiveWorld, 'statusOf' | 'driftOf' | 'connected' | 'figuresOf'>;

interface Memory<Inner> {
  readonly inner: Inner;
  readonly hasFailed: boolean;
  /** As of the last complete step, because a claim hears of a fault only after it has acted. */
  readonly last?: { readonly inner: Inner; readonly snapshotOf: LiveWorld['snapshotOf'] };
  /** undefined: the current step has changed them. */
  readonly conditions?: Conditions | undefined;
}

/** The claim's `conclude` must not read `clockOf`, `keeps` or `isCorrupt`, whose earlier values are not kept. */
export function judgedBeforeFaults<Inner>(
  claim: Omit<Claim<Inner>, 'afterStep' | 'judgeInitial'>,
): Claim<Memory<Inner>> {
  const judgeEarlier = ({ last, conditions, hasFailed }: Memory<Inner>, world: LiveWorld): Finding | undefined => {
    if (!last || !conditions) return undefined;
    const earlier = { ...world, ...conditions, snapshotOf: last.snapshotOf, duration: world.now };
    const finding = claim.conclude?.(last.inner, earlier);
    if (hasFailed) return finding?.holds ? undecided('') : undefined;
    return finding?.holds === false ? finding : undefined;
  };
  return {
    ...claim,
    on: ['*'],
    start: { inner: claim.start, hasFailed: false },
    observe(memory, world, event) {
      const isChange = event.kind === 'fault' || event.kind === 'clock' || event.kind === 'restart';
      const isWatched = claim.on.includes(event.kind === 'step' ? event.name : event.kind);
      if (!isChange && !isWatched) return [memory, undefined];
      const earlier = event.kind === 'fault' ? judgeEarlier(memory, world) : undefined;
      const [inner, own] = isWatched ? claim.observe(memory.inner, world, event) : [memory.inner];
      const finding = withoutExcuse(own, failsAfter(memory, earlier)) ?? earlier;
      const conditions = isChange ? undefined : memory.conditions;
      return [{ ...memory, inner, conditions, hasFailed: failsAfter(memory, finding) }, finding];
    },
    afterStep({ inner, hasFailed, conditions }, world) {
      const last = { inner, snapshotOf: tabulated(world, (id) => world.snapshotOf(id)) };
      return [{ inner, hasFailed, last, conditions: conditions ?? conditionsOf(world) }, undefined];
    },
    conclude: ({ inner, hasFailed }, world) => withoutExcuse(claim.conclude?.(inner, world), hasFailed),
    inapplicable: ({ inner, hasFailed }, run) => (hasFailed ? undefined : claim.inapplicable?.(inner, run)),
  };
}

function failsAfter({ hasFailed }: Memory<unknown>, finding: Finding | undefined): boolean {
  return finding ? finding.holds === false : hasFailed;
}

function withoutExcuse(finding: Finding | undefined, hasFailed: boolean): Finding | undefined {
  return hasFailed && finding?.holds === null ? undefined : finding;
}

function conditionsOf(world: LiveWorld): Conditions {
  const link = tabulated(world, (from) =>
    tabulated(world, (to) => ({ isConnected: world.connected(from, to), figures: world.figuresOf(from, to) })),
  );
  return {
    statusOf: tabulated(world, (id) => world.statusOf(id)),
    driftOf: tabulated(world, (id) => world.driftOf(id)),
    connected: (from, to) => link(from)(to).isConnected,
    figuresOf: (from, to) => link(from)(to).figures,
  };
}

function tabulated<Value>({ processes, clients }: LiveWorld, read: (id: ProcessId) => Value): typeof read {
  const ids = processes.concat(clients);
  const values = ids.map(read);
  return (id) => present(values[ids.indexOf(id)], id);
}
