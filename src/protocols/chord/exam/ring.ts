/** The random rings of Chord's exam questions, and the arithmetic on them. */

import type { ExamAction, HeldRun, ProcessId, RandomSource } from '../../toolkit.ts';
import { byRank, listOf, present } from '../../toolkit.ts';
import { fingerStart, placeOf, sizeOf } from '../algorithm/identifiers.ts';
import { node } from '../algorithm/node.ts';

export const BITS = 6;
export const SIZE = sizeOf(BITS);
export const FINGER_INDICES = Array.from({ length: BITS }, (_, index) => index);
export const IDENTIFIERS = `Chord with the identifiers 0 to ${SIZE - 1}.`;
export const UNKNOWN_RING = `${IDENTIFIERS} All successors and fingers are correct, and no node joins or fails. Each case is a ring of its own, which may have more nodes than are shown.`;

export function nodeAt(place: number): ProcessId {
  return `N${place % SIZE}`;
}

/** Clockwise, from 0 to `SIZE` − 1. */
export function stepsBetween(from: number, to: number): number {
  return (to - from + SIZE) % SIZE;
}

/** In clockwise order from a random place. Each is in an arc of its own, so every ring has long lookups. */
export function randomNodes(random: RandomSource, length: number): readonly ProcessId[] {
  const offset = random.within(0, SIZE - 1);
  const edge = (arc: number) => offset + Math.floor((arc * SIZE) / length);
  return Array.from({ length }, (_, arc) => nodeAt(random.within(edge(arc), edge(arc + 1) - 1)));
}

export function stableRing(random: RandomSource, length: number): string {
  return `chord processes=${byRank(randomNodes(random, length))}`;
}

/** As in the paper, the first is the successor. */
export function fingersIn(run: HeldRun, id: ProcessId): readonly ProcessId[] {
  const { successors, fingers } = run.stateOf(node, id);
  return [successors[0], ...fingers].map((finger) => present(finger ?? undefined, 'finger'));
}

/** The index of the last finger of `from` that starts at `to` or before it. */
export function lastFingerUpTo(from: ProcessId, to: ProcessId): number {
  return FINGER_INDICES.findLastIndex((index) => 1 << index <= stepsBetween(placeOf(from), placeOf(to)));
}

export function startText(id: ProcessId, index: number): string {
  const start = fingerStart(id, index, BITS);
  return `${placeOf(id)} + ${1 << index} = ${start}${start < placeOf(id) ? ` (mod ${SIZE})` : ''}`;
}

/** Where a question hides the ring, the first step of its solution names the nodes. */
export function namingRing(run: HeldRun, action: ExamAction): ExamAction {
  return { ...action, play: (to) => `The ring has the nodes ${listOf(run.scenario.processes)}. ${action.play(to)}` };
}

export function tellFingers(id: ProcessId): string {
  const starts = FINGER_INDICES.map((index) => String(fingerStart(id, index, BITS)));
  return `${id}’s fingers are the first nodes at or after ${listOf(starts)}.`;
}
