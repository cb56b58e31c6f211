/** Lookups on a correct ring: work out their paths, or judge a path on a ring that is not shown. */

import type {
  ExamAction,
  ExamModel,
  HeldRun,
  ProcessId,
  StateTable,
  TraceEvent,
  ViolatedClaim,
} from '../../toolkit.ts';
import { exam, joined, listOf, present } from '../../toolkit.ts';
import { placeOf } from '../algorithm/identifiers.ts';
import { onlySuccessor, ownsKey, precedesKey } from '../algorithm/lookup.ts';
import type { Answer } from '../algorithm/messages.ts';
import { stepOf, stepsIn } from '../algorithm/messages.ts';
import {
  BITS,
  fingersIn,
  IDENTIFIERS,
  lastFingerUpTo,
  namingRing,
  nodeAt,
  SIZE,
  stableRing,
  startText,
  stepsBetween,
  tellFingers,
  UNKNOWN_RING,
} from './ring.ts';

interface Route extends Pick<Answer, 'key' | 'path' | 'owner'> {
  readonly first: ProcessId;
  /** Those of the first node. */
  readonly fingers: readonly ProcessId[];
}

/** How far a key lies after the node that is asked. A nearer key needs few hops, and a farther one may be the node's own. */
const DISTANCES = Array.from({ length: 30 }, (_, place) => 24 + place);

const model: ExamModel<readonly Route[]> = {
  start: (random) => stableRing(random, 10),
  situation: ({ processes }) =>
    `${IDENTIFIERS} The nodes are ${listOf(processes)}. All successors and fingers are correct.`,
  note: 'Nodes route by their fingers only, and a preceding finger lies strictly before the key. A path lists the first node, each node that the lookup is passed to, and last the key’s owner.',
  actions: (run, taken) =>
    run.scenario.processes
      .filter((id) => !taken.some(({ by }) => by === id))
      .flatMap((id) => DISTANCES.map((distance) => lookupAction(run, id, (placeOf(id) + distance) % SIZE))),
  read: (run) =>
    stepsIn('found', run.trace).map(({ detail }) => {
      const first = present(detail.path[0], 'first node');
      return { ...detail, first, fingers: fingersIn(run, first) };
    }),
  show: (routes) => [
    ...routes.slice(0, 1).map(
      ({ first, fingers }): StateTable => ({
        columns: [{ title: 'node', takes: 'number' }],
        rows: fingers.map((finger, index) => ({ name: `Finger ${index + 1} of ${first}`, cells: [placeOf(finger)] })),
      }),
    ),
    {
      columns: [{ title: 'path', takes: 'list' }],
      rows: routes.map(({ key, path, owner }) => ({ name: `Key ${key}`, cells: [[...path, owner].map(placeOf)] })),
    },
  ],
  tell(event) {
    const told = stepOf(event);
    if (told?.name !== 'forward') return tellOwner(event);
    const who = event.process ?? '';
    const { key, to, path } = told.detail;
    return joined([
      path.length === 1 && tellFingers(who),
      `${who}’s last finger before ${key} is ${to}, for ${startText(who, lastFingerUpTo(who, to))}`,
    ]);
  },
};

export const paperLookups = exam<readonly Route[]>({
  form: 'paper',
  id: 'paper-lookups',
  title: 'Fill in the fingers and the paths',
  asks: 'Fill in the finger table and the path of each lookup. Write nodes as numbers, without the N.',
  model,
  steps: [2, 2],
  rules: [onlySuccessor, ownsKey, precedesKey],
  columnRules: {
    node: 'Finger i of node n is the first node at or after n + 2^(i−1), around the ring.',
    path: 'A node names its successor if that owns the key. Otherwise it passes the lookup to its closest finger before the key.',
  },
  interest(routes) {
    if (new Set(routes.map(({ owner }) => owner)).size < 2 || !routes.every((one) => isLong(one, 3))) return 0;
    // A finger that points at the owner tempts a student to jump there.
    return (
      new Set(routes.flatMap(({ path }) => path)).size +
      2 * Number(routes.some(({ fingers, owner }) => fingers.includes(owner)))
    );
  },
  explain: (routes) =>
    joined(
      routes.map(({ key, path, owner, first, fingers }) =>
        fingers.includes(owner)
          ? `${first} has a finger to ${owner}, but it does not precede key ${key}, so the lookup must go through ${path.at(-1)}.`
          : `Only the predecessor of key ${key}, ${path.at(-1)}, can name its owner.`,
      ),
    ),
});

export const occurPath = exam<readonly Route[]>({
  form: 'occur',
  id: 'occur-path',
  title: 'Can a lookup take this path?',
  asks: 'Is there a ring on which the lookup takes this path?',
  model: {
    ...model,
    start: (random) => stableRing(random, 16),
    situation: () => UNKNOWN_RING,
    actions: (run, taken) => model.actions(run, taken).map((action) => namingRing(run, action)),
    show: (routes) => [
      {
        columns: [{ title: 'path' }],
        rows: routes.map(({ key, path, owner }) => ({
          name: `Key ${key}`,
          cells: [[...path, owner].map(placeOf).join(' → ')],
        })),
      },
    ],
  },
  steps: [1, 1],
  // A hop that is longer than the one before would give a no away.
  interest: (routes) => Number(routes.every((one) => isLong(one, 4) && hasShrinkingHops(one))),
  alter: (routes, random) =>
    routes.map((route) => {
      const moved = random.someOf(route.path.slice(0, -1), 2);
      const path = route.path.map((id) =>
        moved.includes(id) ? nodeAt(placeOf(id) + SIZE + random.within(-5, 3)) : id,
      );
      return { ...route, path };
    }),
  violated: ([route]) => route && missedFinger(route),
  explain: (routes) => joined(['No node has a closer preceding finger.', ...routes.flatMap(whyNoShortcut)]),
});

export function lookupAction(run: HeldRun, by: ProcessId, key: number): ExamAction {
  return {
    id: `lookup ${key} ${by}`,
    by,
    play() {
      run.askOwn('C1', 'lookup', { key, node: by });
      finishLookup(run);
      return `${by} looks up key ${key}.`;
    },
  };
}

export function finishLookup(run: HeldRun): void {
  run.deliverAll({ type: ['Lookup', 'Ack', 'Found'] });
}

export function tellOwner(event: TraceEvent): string | undefined {
  const told = stepOf(event);
  if (told?.name !== 'found') return undefined;
  const { key, owner } = told.detail;
  return `${event.process} finds ${key} in (${placeOf(event.process ?? '')}, ${placeOf(owner)}], so it names its successor ${owner}`;
}

/** The path has so many nodes, and goes less than once round the ring. */
function isLong({ path, owner }: Route, nodes: number): boolean {
  const hops = hopLengths([...path, owner]);
  return path.length >= nodes && !hops.includes(0) && hops.reduce((sum, hop) => sum + hop, 0) < SIZE;
}

function hasShrinkingHops({ path }: Route): boolean {
  return hopLengths(path).every((hop, place, hops) => hop < (hops[place - 1] ?? SIZE));
}

function hopLengths(path: readonly ProcessId[]): readonly number[] {
  return path.slice(1).map((to, place) => stepsBetween(placeOf(path[place] ?? to), placeOf(to)));
}

/** A sentence for each hop that stops short of the key's predecessor. */
function whyNoShortcut({ key, path }: Route): readonly string[] {
  return path.slice(0, -2).map((from, place) => {
    const to = present(path[place + 1], 'next node');
    const next = lastFingerUpTo(from, to) + 1;
    return next === BITS
      ? `${to} is ${from}’s last finger.`
      : `${from}’s finger after ${to} starts at ${startText(from, next)}, past ${path.at(-1)}, the last node before key ${key}.`;
  });
}

function missedFinger({ key, path }: Route): ViolatedClaim | undefined {
  for (const [place, from] of path.entries()) {
    const [to = from, ...later] = path.slice(place + 1);
    const closer = later.find((id) => lastFingerUpTo(from, id) > lastFingerUpTo(from, to));
    if (closer)
      return {
        claim: 'Closest Preceding Finger',
        because: `${from} has a finger for ${startText(from, lastFingerUpTo(from, closer))}. It points past ${to}, and at most to ${closer}, which is still before key ${key}. So ${from} would not choose ${to}.`,
      };
  }
  return undefined;
}
