/**
 * The format of a protocol's `.rooms` file: the `SpaceNeeds` of each gallery run in each scene, measured in English.
 * It has one line of JSON for each. `npm run rooms` writes it, and `tests/laws/rooms.test.ts` checks it.
 */

import { memoize } from '../core/base/memoize.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import type { Circle } from '../core/scene/scene.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { FocusArrow } from '../draw/scene/input/focus-arrows.ts';
import {
  addPair,
  type CardNeeds,
  type KeyIcon,
  NO_NEEDS,
  type PairNeeds,
  type RowNeeds,
  type SpaceNeeds,
} from '../draw/scene/needs/space-needs.ts';

export interface KeptRoom {
  /** The gallery run's path. */
  readonly run: string;
  readonly figure: string;
  /** Another scenario can use this room if its scene has this shape (`shapeOf`). */
  readonly shape: string;
  readonly measures?: Readonly<Record<string, number>>;
  /** Processes with equal needs share an entry. */
  readonly cards: readonly KeptCard[];
  readonly pairs?: readonly KeptPair[];
  readonly focuses?: readonly (readonly KeptArrow[])[];
  /** The hash ring, including the processes that join it later. */
  readonly circle?: Circle;
  readonly groupDepth?: number;
  readonly keyIcons?: readonly KeyIcon[];
}

/** `flags` has a letter for each flag that is set. */
type KeptCard = readonly [
  ids: readonly ProcessId[],
  flags: string,
  role?: number,
  rows?: readonly (readonly number[])[],
  notes?: readonly string[],
  timers?: readonly string[],
];
type KeptPair = readonly [a: ProcessId, b: ProcessId, words: number, hasPointer?: 1];
type KeptArrow = readonly [
  from: ProcessId,
  to: ProcessId,
  words: string,
  weight: FocusArrow['weight'],
  step?: number | null,
  fate?: FocusArrow['fate'] | null,
  tone?: FocusArrow['tone'] | null,
  mark?: FocusArrow['mark'],
];

export const keptRoomsOf = memoize(({ rooms = '' }: ProtocolDefinition): readonly KeptRoom[] =>
  rooms.split('\n').flatMap((line) => (line.trim() === '' ? [] : JSON.parse(line))),
);

/** The stored needs. They lack the scene and the widths of names, which come from the run's first state. */
export function keptNeeds(room: KeptRoom): SpaceNeeds {
  const pairs = new Map<string, PairNeeds>();
  for (const [a, b, words, hasPointer] of room.pairs ?? []) addPair(pairs, a, b, words, hasPointer === 1);
  return {
    ...NO_NEEDS,
    measures: new Map(Object.entries(room.measures ?? {})),
    cards: new Map(room.cards.flatMap((card) => card[0].map((id) => [id, cardOf(card)] as const))),
    pairs,
    focuses: room.focuses?.map((focus) => focus.map(arrowOf)) ?? [],
    ...(room.circle && { layout: room.circle }),
    groupDepth: room.groupDepth ?? 0,
    keyIcons: room.keyIcons ?? [],
  };
}

function cardOf([, flags, role = 0, rows = [], notes = [], timers = []]: KeptCard): CardNeeds {
  return {
    isClient: flags.includes('c'),
    isGrouped: flags.includes('g'),
    isRelevant: flags.includes('r'),
    isActive: flags.includes('a'),
    name: 0,
    role,
    rows: rows.map(rowOf),
    notes,
    timers,
  };
}

function rowOf(row: readonly number[]): RowNeeds {
  const [hasValue, label = 0, content = 0, together = 0, withOld = 0, cell = 0, cells = 0, hasNames, nameBelow = 0] =
    row;
  return {
    hasValue: hasValue === 1,
    hasNamesBelow: hasNames === 1,
    ...{ label, content, together, withOld, cell, cells, nameBelow },
  };
}

function arrowOf([from, to, words, weight, step, fate, tone, mark]: KeptArrow): FocusArrow {
  return {
    ...{ from, to, words, weight },
    step: step || undefined,
    fate: fate ?? 'arrived',
    message: undefined,
    ...(tone && { tone }),
    ...(mark && { mark }),
  };
}
