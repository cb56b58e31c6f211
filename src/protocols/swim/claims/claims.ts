/** What SWIM promises. Its accuracy is only probable, so no claim says that a running node is never removed. */
import type { Claim, EventId, LiveWorld, ProcessId } from '../../toolkit.ts';
import { broken, connectedBothWays, PersistentMap, present, situationAt } from '../../toolkit.ts';
import { othersWith } from '../algorithm/list.ts';
import { stepOf, steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';
import { isMistake, running } from './members.ts';

/** `members` were on the node's list then. One that rejoins later could not be asked. */
type Timeout = { readonly event: EventId; readonly members: readonly ProcessId[] };

/** Memory: by node, the ping timeout of its current probe, if it asked no helper then. */
export const secondPath: Claim<PersistentMap<Timeout | null>> = {
  id: 'second-path',
  claim:
    'After a ping timeout, a node tries a second path through a helper, if there is one, before it suspects a running node.',
  source: `${SOURCE}, §3.1`,
  on: ['probe', 'no-ack', 'suspect'],
  start: PersistentMap.empty(),
  observe(unaided, world, event) {
    const step = stepOf(event);
    if (step === undefined) return [unaided, undefined];
    const { process: prober } = step;
    const timeout = unaided.get(prober) ?? null;
    if (step.name === 'probe') return [timeout === null ? unaided : unaided.set(prober, null), undefined];
    if (step.name === 'no-ack')
      return [
        step.detail.helpers.length > 0
          ? unaided
          : unaided.set(prober, { event: step.id, members: listedBy(world, prober) }),
        undefined,
      ];
    if (step.name !== 'suspect' || step.detail.from !== null || timeout === null) return [unaided, undefined];
    const target = step.detail.member;
    const helper = possibleHelper(world, prober, target, timeout);
    if (helper === undefined) return [unaided, undefined];
    const message = `${prober} suspects ${target} without asking a helper. ${target} is running, and ${helper} is connected to both.`;
    return [unaided, broken([timeout.event, step.id], message)];
  },
  inapplicable(_, { scenario, option }) {
    if (scenario.processes.length < 3) return 'two nodes have no helper.';
    return scenario.processes.every((id) => Number(option('pingTimeout', id)) > Number(option('period', id)))
      ? 'the period ends before the ping times out.'
      : undefined;
  },
};

function listedBy(world: LiveWorld, prober: ProcessId): readonly ProcessId[] {
  const state = running(world, prober);
  return state ? othersWith(state, 'alive', 'suspect') : [];
}

function possibleHelper(
  world: LiveWorld,
  prober: ProcessId,
  target: ProcessId,
  { members }: Timeout,
): ProcessId | undefined {
  if (running(world, target) === undefined) return undefined;
  return listedBy(world, prober).find(
    (id) =>
      id !== target &&
      members.includes(id) &&
      running(world, id) !== undefined &&
      connectedBothWays(world, prober, id) &&
      connectedBothWays(world, id, target),
  );
}

type Refutation = { readonly incarnation: number; readonly event: EventId };

/** Memory: by node, the newest refutation that it has learned of each other node since it started. */
export const refutationStands: Claim<PersistentMap<Readonly<Record<ProcessId, Refutation>>>> = {
  id: 'refutation-stands',
  claim: 'A node that has learned of a refutation does not go back to the suspicion that it refuted.',
  source: `${SOURCE}, §4.2`,
  on: ['alive', 'readmit', 'suspect', 'crash'],
  start: PersistentMap.empty(),
  observe(learned, _, event) {
    if (event.kind === 'crash') return [learned.set(present(event.process, 'process of the event'), {}), undefined];
    const step = stepOf(event);
    if (step?.name !== 'alive' && step?.name !== 'readmit' && step?.name !== 'suspect') return [learned, undefined];
    const { member: about, incarnation } = step.detail;
    const known = learned.get(step.process) ?? {};
    const newest = Object.hasOwn(known, about) ? known[about] : undefined;
    const isOld = newest !== undefined && incarnation < newest.incarnation;
    if (step.name !== 'suspect' && !isOld)
      return [learned.set(step.process, { ...known, [about]: { incarnation, event: step.id } }), undefined];
    if (step.name !== 'suspect' || !isOld) return [learned, undefined];
    const message = `${step.process} suspects ${about} in incarnation ${incarnation}, after it has learned that ${about} is alive in incarnation ${newest.incarnation}.`;
    return [learned, broken([newest.event, step.id], message)];
  },
};

export const situations = [
  situationAt(steps, 'indirect-ack', { id: 'saved-by-helper', title: 'An ack arrives through a helper' }),
  situationAt(steps, 'refute', { id: 'refuted', title: 'A node hears that it is suspected, and refutes it' }),
  situationAt(steps, 'remove', {
    id: 'false-removal',
    title: 'A node that has not crashed is removed',
    when: (change, _, world) => isMistake(change, world),
  }),
];
