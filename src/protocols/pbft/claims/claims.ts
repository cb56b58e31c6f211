/** What PBFT promises while at most f replicas lie, and the moments that show why. */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step } from '../../toolkit.ts';
import { broken, count, linearizabilityMonitor, PersistentMap, situationAt, undecided } from '../../toolkit.ts';
import { FAKE } from '../algorithm/lies.ts';
import { commandText, type Entry, isSameCommand, stepOf, steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';
import { toleratedLiars } from '../algorithm/quorums.ts';

/** By key: the first step that named a request for it. */
type Firsts = PersistentMap<Pick<Entry, 'command'> & { readonly event: EventId; readonly process: ProcessId }>;

/** A replica that has lied once counts as a liar for the rest of the run. `claim` sees the events of all others. */
function withFewLiars<Inner>(claim: Claim<Inner>): Claim<{ readonly inner: Inner; readonly liars: readonly string[] }> {
  const excess = (liars: readonly ProcessId[], { processes: { length } }: LiveWorld) =>
    liars.length > toleratedLiars(length)
      ? undecided(
          `Not promised: ${count(liars.length, 'liar')} among ${length} replicas. That takes ${3 * liars.length + 1}.`,
        )
      : undefined;
  return {
    id: claim.id,
    source: claim.source,
    claim: `${claim.claim} This holds if at most f of 3f + 1 replicas lie, and nobody can forge a signature.`,
    on: [...claim.on, 'fault'],
    start: { inner: claim.start, liars: [] },
    observe(memory, world, event) {
      const { liars } = memory;
      if (excess(liars, world) !== undefined) return [memory, undefined];
      if (event.kind === 'fault') {
        const now = world.processes.filter((id) => liars.includes(id) || world.isCorrupt(id));
        return [{ ...memory, liars: now }, excess(now, world)];
      }
      if (liars.includes(event.process ?? '')) return [memory, undefined];
      const [inner, finding] = claim.observe(memory.inner, world, event);
      return [{ inner, liars }, finding];
    },
    conclude: ({ inner, liars }, world) => (excess(liars, world) ? undefined : claim.conclude?.(inner, world)),
  };
}

export const agreement = withFewLiars<Firsts>({
  id: 'agreement',
  claim: 'Loyal replicas execute the same request for each sequence number.',
  source: `${SOURCE}, §4.5.1`,
  on: ['execute'],
  start: PersistentMap.empty(),
  observe(firsts, _, event) {
    const step = stepOf(event);
    if (step?.name !== 'execute') return [firsts, undefined];
    const { id, process, detail } = step;
    const { seq, command } = detail;
    const first = firsts.get(String(seq));
    if (first === undefined) return [firsts.set(String(seq), { command, event: id, process }), undefined];
    if (isSameCommand(first.command, command)) return [firsts, undefined];
    const message = `${process} executes ${commandText(command)} as number ${seq}, but ${first.process} executed ${commandText(first.command)}.`;
    return [firsts, broken([first.event, id], message)];
  },
});

export const linearizable = withFewLiars(linearizabilityMonitor(`${SOURCE}, §3`));

const equivocation: Situation<Firsts, Step<typeof steps, 'accept'>> = {
  id: 'equivocation',
  title: 'Two replicas accept different requests for one number in one view',
  on: ['accept'],
  start: PersistentMap.empty(),
  observe(firsts, _, { id, process, detail: { view, seq, command } }) {
    const first = firsts.get(`${view} ${seq}`);
    if (first === undefined) return [firsts.set(`${view} ${seq}`, { command, event: id, process }), undefined];
    return [firsts, isSameCommand(first.command, command) ? undefined : [first.event, id]];
  },
};

export const fooled: Situation<null> = {
  id: 'client-fooled',
  title: 'A client accepts a result that a liar made up',
  on: ['respond'],
  start: null,
  observe: (memory, world, event) => [
    memory,
    event.kind === 'respond' && world.answered(event.operation)?.result === FAKE ? [event.id] : undefined,
  ],
};

export const situations = [
  equivocation,
  situationAt(steps, 'new-view', { id: 'new-view', title: 'A new primary starts its view' }),
  situationAt(steps, 'new-view', {
    id: 'request-kept',
    title: 'A prepared request keeps its number in a new view',
    when: ({ kept }) => kept > 0,
  }),
  situationAt(steps, 'reject', { id: 'new-view-rejected', title: 'A backup rejects a false NewView' }),
  fooled,
];
