/** Each order promises only some of the claims. */
import { type Claim, type Finding, type LiveWorld, undecided } from '../../toolkit.ts';
import { ORDER_TITLES, type Order } from '../algorithm/options.ts';

/** With any other order a violation is told, but the verdict is undecided. The memory is null from then on. */
export function promisedBy<Memory, Event>(
  orders: readonly Order[],
  claim: Claim<Memory, Event>,
): Claim<Memory | null, Event> {
  const excused = (finding: Finding | undefined, world: LiveWorld) => {
    const order = world.option('order') as Order; // one of the option's choices
    if (finding?.holds !== false || orders.includes(order)) return finding;
    return undecided(`Not promised by ${ORDER_TITLES[order]}: ${finding.message}`);
  };
  return {
    id: claim.id,
    claim: claim.claim,
    source: claim.source,
    on: claim.on,
    start: claim.start,
    observe(memory, world, event) {
      if (memory === null) return [null, undefined];
      const [next, finding] = claim.observe(memory, world, event);
      return [finding?.holds === false ? null : next, excused(finding, world)];
    },
    conclude: (memory, world) => (memory === null ? undefined : excused(claim.conclude?.(memory, world), world)),
    inapplicable(_, run) {
      const order = run.option('order') as Order; // as above
      return orders.includes(order) ? undefined : `${ORDER_TITLES[order]} does not promise it.`;
    },
  };
}
