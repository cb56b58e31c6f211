/** Can two finger tables belong to one ring? Each finger says that a node exists, and that an arc is empty. */

import type { ExamAction, HeldRun, ProcessId, ViolatedClaim } from '../../toolkit.ts';
import { byRank, exam, joined, listOf } from '../../toolkit.ts';
import { fingerStart, ownerOf, placeOf } from '../algorithm/identifiers.ts';
import {
  BITS,
  FINGER_INDICES,
  fingersIn,
  namingRing,
  nodeAt,
  SIZE,
  stableRing,
  startText,
  stepsBetween,
  tellFingers,
  UNKNOWN_RING,
} from './ring.ts';

interface Finger {
  readonly id: ProcessId;
  readonly index: number;
  readonly target: ProcessId;
}

/** The short fingers mostly repeat the successor, and would only add arithmetic. */
const SHOWN = FINGER_INDICES.slice(-2);

export const occurFingers = exam<readonly Finger[]>({
  form: 'occur',
  id: 'occur-fingers',
  title: 'Can these finger tables occur?',
  asks: 'Is there a ring on which the two nodes have these fingers?',
  model: {
    start: (random) => stableRing(random, 8),
    situation: () => UNKNOWN_RING,
    note: 'Each node has six fingers, and finger 1 is its successor. Only the last two are shown.',
    actions: (run, taken) =>
      run.scenario.processes
        .filter((id) => !taken.some(({ by }) => by === id))
        .map((id) => (taken.length === 0 ? namingRing(run, refresh(run, id)) : refresh(run, id))),
    read: (run, taken) =>
      byRank(taken.map(({ by }) => by)).flatMap((id) =>
        fingersIn(run, id).flatMap((target, index) => (SHOWN.includes(index) ? { id, index, target } : [])),
      ),
    show: (fingers) => [
      {
        columns: SHOWN.map((index) => ({ title: `finger ${index + 1}` })),
        rows: [...new Set(fingers.map(({ id }) => id))].map((id) => ({
          name: id,
          cells: rowOf(fingers, id).map(({ target }) => target),
        })),
      },
    ],
  },
  steps: [2, 2],
  // Each row is right by itself, so only both together can be wrong.
  interest(fingers) {
    if (fingers.some(({ id, target }) => id === target || skippedNode(rowOf(fingers, id)))) return 0;
    return emptyArcs(fingers).length < 3 ? 0 : 1 + nearerNodes(fingers).length;
  },
  alter(fingers, random) {
    const changed = random.oneOf(fingers);
    const target = nodeAt(placeOf(changed.target) + SIZE + random.within(-9, 9));
    return fingers.map((one) => (one === changed ? { ...one, target } : one));
  },
  violated: skippedNode,
  explain: (fingers) =>
    joined([
      `The fingers need the arcs ${listOf(emptyArcs(fingers))} to be empty, and no node that is shown lies in them.`,
      nearerNodes(fingers)[0],
    ]),
});

function refresh(run: HeldRun, by: ProcessId): ExamAction {
  return {
    id: `stabilize ${by}`,
    by,
    play() {
      run.trigger(by, 'stabilize');
      run.deliverAll({});
      return `${by} stabilizes. ${tellFingers(by)}`;
    },
  };
}

function skippedNode(fingers: readonly Finger[]): ViolatedClaim | undefined {
  for (const finger of fingers) {
    const { id, index, target } = finger;
    const first = ownerOf(startOf(finger), nodesIn(fingers));
    if (first === target) continue;
    const needs = `Finger ${index + 1} of ${id} starts at ${startText(id, index)} and points to ${target}, so ${arcText(finger)} has no node.`;
    const witness = fingers.find((one) => one.target === first);
    return witness
      ? {
          claim: 'Fingers agree on the ring',
          because: `${needs} But finger ${witness.index + 1} of ${witness.id} shows that ${first} exists.`,
        }
      : { claim: 'A finger skips no node', because: `${needs} But ${first} itself lies there.` };
  }
  return undefined;
}

/** A sentence for each node that looks like a better finger. */
function nearerNodes(fingers: readonly Finger[]): readonly string[] {
  return fingers.flatMap((finger) => {
    const { id, index, target } = finger;
    const start = startOf(finger);
    return nodesIn(fingers)
      .filter((one) => stepsBetween(placeOf(one), start) < stepsBetween(start, placeOf(target)))
      .map(
        (one) => `${one} is nearer to ${startText(id, index)} than ${target} is, but a finger only looks clockwise.`,
      );
  });
}

function emptyArcs(fingers: readonly Finger[]): readonly string[] {
  return [...new Set(fingers.filter((one) => startOf(one) !== placeOf(one.target)).map(arcText))];
}

function arcText(finger: Finger): string {
  return `[${startOf(finger)}, ${placeOf(finger.target)})`;
}

function startOf({ id, index }: Finger): number {
  return fingerStart(id, index, BITS);
}

function rowOf(fingers: readonly Finger[], id: ProcessId): readonly Finger[] {
  return fingers.filter((one) => one.id === id);
}

function nodesIn(fingers: readonly Finger[]): readonly ProcessId[] {
  return [...new Set(fingers.flatMap(({ id, target }) => [id, target]))];
}
