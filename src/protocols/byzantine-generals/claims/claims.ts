/** The two interactive consistency conditions (Lamport, Shostak, Pease 1982, §1), for as many traitors as were prepared for. */
import type { Claim, EventId, Finding, LiveWorld, ProcessId, Situation } from '../../toolkit.ts';
import { broken, count, present, situationAt, stateOf } from '../../toolkit.ts';
import { general } from '../algorithm/machine.ts';
import { keyOf, messageOf, stepOf, steps } from '../algorithm/messages.ts';
import { type Decision, FOLLOWED, follow, type Loyalty, loyalDecisions, NOTHING_KNOWN } from './loyalty.ts';

const SOURCE = 'Lamport, Shostak, Pease 1982, §1';
const PREMISE = 'With at most m traitors among 3m + 1 or more generals (any number if orders are signed),';

export const agreement: Claim<Loyalty> = watching(
  'agreement',
  `${PREMISE} all loyal generals decide the same (IC1).`,
  (decisions) => {
    const [first] = decisions;
    const other = decisions.find(({ value }) => value !== first?.value);
    if (first === undefined || other === undefined) return undefined;
    const message = `${first.process} decides to ${first.value} and ${other.process} to ${other.value}, and both are loyal`;
    return broken([first.event, other.event], message);
  },
);

export const validity: Claim<Loyalty> = watching(
  'validity',
  `${PREMISE} all loyal generals obey a loyal commander (IC2).`,
  (decisions, world) => {
    const [commander] = world.processes;
    const given = decisions.find(({ process }) => process === commander);
    const other = decisions.find(({ value }) => value !== given?.value);
    if (given === undefined || other === undefined) return undefined;
    const message = `${commander} is loyal and orders to ${given.value}; ${other.process} is loyal and decides to ${other.value}`;
    return broken([given.event, other.event], message);
  },
);

function watching(
  id: string,
  claim: string,
  violation: (decisions: readonly Decision[], world: LiveWorld) => Finding | undefined,
): Claim<Loyalty> {
  return {
    id,
    claim,
    source: SOURCE,
    on: FOLLOWED,
    start: NOTHING_KNOWN,
    observe(memory, world, event) {
      const now = follow(memory, world, event);
      if (event.kind !== 'step' || event.name !== 'decide') return [now, undefined];
      const decisions = loyalDecisions(now, world);
      const found = decisions === undefined ? undefined : violation(decisions, world);
      return [now, found === undefined ? undefined : judged(found, world)];
    },
    inapplicable({ suspects }, { scenario: { processes, flaws }, option }) {
      const traitors = Number(option('traitors'));
      if (suspects.size > traitors) return 'more generals lie or fail than the algorithm tolerates.';
      const isPromised =
        option('signed') === true || processes.length > 3 * traitors || flaws.includes('three-of-three');
      return isPromised ? undefined : `it takes ${3 * traitors + 1} generals, and there are only ${processes.length}.`;
    },
  };
}

/** With too few generals the conditions can fail though nobody made a mistake: Theorem 1. */
function judged({ events, message }: Finding, world: LiveWorld): Finding {
  const { processes } = world;
  const state = stateOf(general, world.snapshotOf(present(processes[0], 'commander')));
  if (state === undefined || state.isPromised) return broken(events, message);
  const traitors = Number(world.option('traitors'));
  const why = `That is not promised: ${processes.length} generals are too few for ${count(traitors, 'traitor')}, it takes ${3 * traitors + 1}.`;
  return { holds: null, events, message: `${message}. ${why}` };
}

/** By path, what its last general said first and to whom. */
type Words = ReadonlyMap<string, { readonly value: string; readonly event: EventId; readonly to: ProcessId }>;

export const twoTongues: Situation<Words> = {
  id: 'two-tongues',
  title: 'A general tells two others different things',
  on: ['send'],
  start: new Map(),
  observe(memory, _world, event) {
    const report = event.kind === 'send' ? messageOf(event)?.payload : undefined;
    // A signed order may be relayed once for each value that the commander signed.
    if (event.kind !== 'send' || report === undefined || (report.path.length > 1 && report.signatures.length > 0))
      return [memory, undefined];
    const { path, value } = report;
    const said = memory.get(keyOf(path));
    if (said === undefined)
      return [new Map([...memory, [keyOf(path), { value, event: event.id, to: event.to }]]), undefined];
    return [memory, said.value === value ? undefined : [said.event, event.id]];
  },
};

export const refused = situationAt(steps, 'refuse', {
  id: 'forgery-refused',
  title: 'A changed order is rejected: its signatures do not match',
});

interface Camps {
  readonly traitors: readonly ProcessId[];
  readonly decisions: readonly Decision[];
}

/** Unlike the claims, it has no premise about the number of traitors. */
export const disagreement: Situation<Camps> = {
  id: 'disagreement',
  title: 'Two loyal generals decide differently',
  on: ['fault', 'decide'],
  start: { traitors: [], decisions: [] },
  observe(memory, world, event) {
    const traitors = world.processes.filter((id) => world.isCorrupt(id) || memory.traitors.includes(id));
    const step = stepOf(event);
    if (step?.name !== 'decide' || traitors.includes(step.process)) return [{ ...memory, traitors }, undefined];
    const decision = { process: step.process, value: step.detail.value, event: step.id };
    const other = memory.decisions.find(
      ({ process, value }) => value !== decision.value && !traitors.includes(process),
    );
    return [{ traitors, decisions: [...memory.decisions, decision] }, other && [other.event, step.id]];
  },
};
