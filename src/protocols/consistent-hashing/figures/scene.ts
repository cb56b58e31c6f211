/** The ring of hashes, coloured by who serves them, with the keys and the servers at their places. */

import type { Arc, Card, Cell, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateIn, statesIn } from '../../toolkit.ts';
import { type Controller, controller } from '../algorithm/controller.ts';
import { lastStep } from '../algorithm/messages.ts';
import { FIRST_VALUE, hashOf, ownerAmong, percentOf, positionsOf, SIZE } from '../algorithm/placement.ts';
import { entriesOf, isSpare, type Server, server, serves } from '../algorithm/server.ts';
import { type Key, keysOf } from '../story/keys.ts';

/** More keys would hide the ring. */
const MAX_KEYS = 48;
const KEYS_IN_A_ROW = 3;
const MAX_ROWS = 4;
/** The colour of what two servers serve. */
const TWICE = 'red';

export function scene(world: World, run: RunSoFar): Scene {
  const [control] = statesIn(controller, world);
  if (control === undefined) return {};
  const servers = statesIn(server, world);
  const colors = colorsOf(servers);
  const keys = keysOf(world, control);
  const onRing = servers.filter((one) => !isSpare(one));
  return {
    layout:
      control.placement.rule !== 'ring'
        ? 'ring'
        : {
            circle: Object.fromEntries(onRing.map(({ id, placement }) => [id, positionsOf(placement, id)])),
            size: SIZE,
            arcs: arcsOf(colors),
            rule: 'A key belongs to the next server clockwise',
            points: keys.slice(0, MAX_KEYS).map(({ key, moves }) => ({
              at: hashOf(key),
              text: key,
              color: colors[hashOf(key)] ?? 'grey',
              marked: moves,
            })),
          },
    cards: cardsOf(world, (process) => {
      if (process.client) return clientCard(process, run.trace);
      const state = stateIn(server, world, process.id);
      if (state === undefined) return controllerCard(control);
      return { ...serverCard(state, control, keys), ...warning(state, colors, run) };
    }),
  };
}

/** By hash. One that is on its way has no colour. */
function colorsOf(servers: readonly Server[]): readonly (ProcessId | undefined)[] {
  const colors = Array<ProcessId | undefined>(SIZE).fill(undefined);
  for (const { id, hashes } of servers) for (const hash of hashes) colors[hash] = colors[hash] ? TWICE : id;
  return colors;
}

function arcsOf(colors: readonly (ProcessId | undefined)[]): readonly Arc[] {
  const arcs: Arc[] = [];
  let start = 0;
  colors.forEach((color, hash) => {
    if (color === colors[hash + 1]) return;
    if (color !== undefined) arcs.push({ from: start - 0.5, to: hash + 0.5, color });
    start = hash + 1;
  });
  return arcs;
}

function controllerCard({ change, placement }: Controller): Card {
  const rows =
    placement.rule === 'ring'
      ? [{ label: 'servers', value: change.after.length }]
      : [{ label: 'owner', value: `hash mod ${change.after.length}` }];
  return { role: '', tone: 'neutral', rows, idle: placement.rule === 'ring' && change.epoch > 0 };
}

function serverCard(state: Server, { change }: Controller, keys: readonly Key[]): Card {
  const { id, hashes } = state;
  const moving = new Set(keys.flatMap(({ key, moves }) => (moves ? [key] : [])));
  const cells = entriesOf(state)
    .toSorted((a, b) => Number(moving.has(a.key)) - Number(moving.has(b.key)) || hashOf(a.key) - hashOf(b.key))
    .slice(-MAX_KEYS)
    .map(({ key, value }): Cell => {
      const text = value === FIRST_VALUE ? key : `${key}=${value}`;
      if (!serves(state, key)) return { text, color: 'grey', style: 'dashed' };
      const hasArrived = moving.has(key) && ownerAmong(state.placement, change.after)(hashOf(key)) === id;
      return { text, color: id, style: hasArrived ? 'solid' : undefined };
    });
  const idle = change.after.includes(id) ? 'joins' : change.before.includes(id) ? 'has left' : 'spare';
  return {
    role: isSpare(state) ? idle : `serves ${percentOf(hashes.length)}`,
    tone: isSpare(state) ? 'neutral' : 'following',
    rows: keyRows(cells),
  };
}

/** The last row takes all that is left. */
function keyRows(cells: readonly Cell[]): readonly Row[] {
  const length = Math.min(MAX_ROWS, Math.max(1, Math.ceil(cells.length / KEYS_IN_A_ROW)));
  return Array.from({ length }, (_, row) => ({
    label: row === 0 ? 'keys' : '',
    cells: cells.slice(row * KEYS_IN_A_ROW, row === length - 1 ? undefined : (row + 1) * KEYS_IN_A_ROW),
  }));
}

/** Hashes that another server serves too, or the loss of the latest write. */
function warning(state: Server, colors: readonly (ProcessId | undefined)[], { trace }: RunSoFar): Card {
  if (state.hashes.some((hash) => colors[hash] === TWICE)) return { tone: 'fault', note: 'two owners' };
  const last = lastStep('write', trace)?.detail;
  const isMissing = last !== undefined && serves(state, last.key) && state.entries.get(last.key)?.value !== last.value;
  return isMissing ? { tone: 'fault', note: `${last.key}=${last.value} is lost` } : {};
}
