/** A layered layout of a small state graph: levels go from left to right, and are sorted to reduce edge crossings. */
import type { StateGraph } from '../../../analysis/verify/state-graph.ts';

export interface Place {
  readonly x: number;
  readonly y: number;
}

export interface MapLayout {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  readonly places: readonly Place[];
  /** The x coordinate of each level. */
  readonly columns: readonly number[];
  /** The states of each level, from top to bottom. */
  readonly levels: readonly (readonly number[])[];
}

const PASSES = 6;
const MARGIN = 18;
/** Spacing in px, between levels and between the states of one level. */
const [MIN_LEVEL_GAP, MAX_LEVEL_GAP] = [24, 140];
const [MIN_STATE_GAP, MAX_STATE_GAP] = [9, 26];
const TARGET_HEIGHT = 340;

/** A map with many levels may be wider than `availableWidth`. */
export function layoutMap({ states, edges }: StateGraph, availableWidth: number): MapLayout {
  const levels = orderedLevels(states, edges);
  const steps = Math.max(levels.length - 1, 1);
  const levelGap = Math.min(Math.max((availableWidth - 2 * MARGIN) / steps, MIN_LEVEL_GAP), MAX_LEVEL_GAP);
  const most = Math.max(...levels.map(({ length }) => length));
  const gap = Math.min(Math.max(TARGET_HEIGHT / most, MIN_STATE_GAP), MAX_STATE_GAP);
  const height = most * gap + MARGIN;
  const columns = levels.map((_, level) => MARGIN + level * levelGap);
  const places: Place[] = [];
  for (const [level, members] of levels.entries())
    for (const [index, state] of members.entries())
      places[state] = { x: columns[level] ?? 0, y: height / 2 + (index - (members.length - 1) / 2) * gap };
  return { width: 2 * MARGIN + steps * levelGap, height, radius: Math.min(gap * 0.34, 6), places, columns, levels };
}

/** The barycentre heuristic: sorts each level by the mean position of its states' neighbours, in alternating passes. */
function orderedLevels(states: StateGraph['states'], edges: StateGraph['edges']): readonly (readonly number[])[] {
  const depth = Math.max(...states.map(({ level }) => level));
  const levels: number[][] = Array.from({ length: depth + 1 }, () => []);
  for (const [state, { level }] of states.entries()) levels[level]?.push(state);
  const neighbours = states.map(() => [] as number[]);
  for (const [from, to] of edges) {
    neighbours[from]?.push(to);
    neighbours[to]?.push(from);
  }
  const heights = new Float64Array(states.length);
  const spread = (members: readonly number[]) => {
    for (const [index, state] of members.entries()) heights[state] = index - (members.length - 1) / 2;
  };
  levels.forEach(spread);
  for (let pass = 0; pass < PASSES; pass += 1) {
    const side = pass % 2 === 0 ? -1 : 1;
    for (const members of side < 0 ? levels : [...levels].reverse()) {
      const barycentres = new Map(
        members.map((state) => [state, barycentreOf(state, side, states, neighbours, heights)]),
      );
      members.sort((a, b) => (barycentres.get(a) ?? 0) - (barycentres.get(b) ?? 0) || a - b);
      spread(members);
    }
  }
  return levels;
}

function barycentreOf(
  state: number,
  side: number,
  states: StateGraph['states'],
  neighbours: readonly (readonly number[])[],
  heights: Float64Array,
): number {
  const level = (states[state]?.level ?? 0) + side;
  const adjacent = neighbours[state]?.filter((other) => states[other]?.level === level) ?? [];
  if (adjacent.length === 0) return heights[state] ?? 0;
  return adjacent.reduce((sum, other) => sum + (heights[other] ?? 0), 0) / adjacent.length;
}
