/** The server with the true game, and each player with the snapshots that it got and the one on its screen. */

import { type Delivery, deliveries } from '../../common/deliveries.ts';
import type { Card, Cell, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, count, listOf, own, stateOf, statesIn } from '../../toolkit.ts';
import { isPlayer, stepsIn } from '../algorithm/messages.ts';
import { type Player, player } from '../algorithm/player.ts';
import { type Server, server } from '../algorithm/server.ts';

const SHOWN = 5;

export function scene(world: World, { scenario: { processes }, trace }: RunSoFar): Scene {
  const players = processes.filter(isPlayer);
  const [game] = statesIn(server, world);
  return {
    layout: { columns: [processes.filter((id) => !isPlayer(id)), players] },
    cards: cardsOf(world, ({ id, snapshot, status }) => {
      const state = stateOf(player, snapshot);
      if (state === undefined) return serverCard(game);
      const dropped = stepsIn('late', trace, { process: id, latest: SHOWN }).map(({ detail }) => detail.number);
      const card = playerCard(state, deliveries(trace, state.server, id, SHOWN), dropped);
      return status === 'up' && state.shown > 0 ? card : { ...card, note: undefined };
    }),
  };
}

function serverCard({ number = 0, places = {} }: Partial<Server> = {}): Card {
  const sent = Array.from({ length: Math.min(SHOWN, number) }, (_, index) => number - index).reverse();
  const placeRows = Object.entries(places).map(([id, place]) => ({ label: `position of ${id}`, value: place }));
  return { role: '', tone: 'neutral', rows: [{ label: 'sent', cells: sent }, ...placeRows.slice(0, 2)] };
}

function playerCard(state: Player, snapshots: readonly Delivery[], dropped: readonly number[]): Card {
  const { id, shown, places } = state;
  const newer = snapshots.filter(({ number }) => number > shown);
  const isBehind = newer.some(({ fate }) => fate !== 'under way');
  return {
    role: shown === 0 ? 'sees nothing yet' : `shows snapshot ${shown}`,
    tone: isBehind ? 'fault' : 'following',
    rows: [
      { label: 'received', cells: snapshots.map((one) => cellOf(one, shown)) },
      { label: 'position on its screen', value: own(places, id) },
    ],
    note: noteOf(state, snapshots, dropped),
  };
}

function cellOf({ number, fate }: Delivery, shown: number): Cell {
  if (number === shown) return { text: number, color: 'green', style: 'solid' };
  if (fate === 'under way') return { style: 'dashed' };
  if (fate === 'lost') return { text: 'lost', color: 'red', style: 'dashed' };
  if (fate === 'missing') return { text: '?', color: 'red', style: 'dashed' };
  return { text: number, color: fate === 'held' ? 'yellow' : fate === 'late' ? 'orange' : 'green' };
}

function noteOf({ shown }: Player, snapshots: readonly Delivery[], dropped: readonly number[]): string | undefined {
  const newer = snapshots.filter(({ number }) => number > shown);
  const hasNewer = (...fates: readonly Delivery['fate'][]) => newer.some(({ fate }) => fates.includes(fate));
  if (hasNewer('held', 'missing')) return `frozen: all later ones wait for ${shown + 1}`;
  if (hasNewer('delivered', 'late', 'doubled'))
    return newer.some(({ number }) => dropped.includes(number))
      ? `frozen at ${shown}: drops newer ones`
      : 'has jumped back in time';
  if (hasNewer('lost')) return 'frozen until a newer one arrives';
  const older = snapshots.filter(({ number }) => number < shown);
  const late = older.filter(({ fate, number }) => fate === 'late' && dropped.includes(number));
  if (late.length > 0) return `dropped ${listOf(late.map(({ number }) => String(number)))}: too late`;
  const lost = older.filter(({ fate }) => fate === 'lost');
  return lost.length > 0 ? `skips ${count(lost.length, 'lost snapshot')}: ${shown} is newer` : undefined;
}
