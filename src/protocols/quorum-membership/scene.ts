/** Whom each process hears and is heard by, whom it votes dead, and what the votes against it decide. */

import { type ProcessId, type ProcessState, stateOf, type World } from '../../core/sim/define.ts';
import { type Card, type Cell, cardsOf, type Scene } from '../../draw/scene/parts.ts';
import { member } from './machine.ts';
import { type MemberStatus, statusesOf } from './opinions.ts';
import { supporters } from './state.ts';

export function scene(world: World): Scene {
  const statuses = statusesOf(world);
  const ids = statuses.map(({ process }) => process);
  const half = Math.max(2, Math.floor(ids.length / 2));
  return {
    layout: { columns: [ids.slice(0, half), ids.slice(half)] },
    cards: cardsOf(world, (process) => cardOf(process, statuses)),
  };
}

function cardOf({ id, snapshot, clock, status }: ProcessState, statuses: readonly MemberStatus[]): Card {
  const [state, own] = [stateOf(member, snapshot), statuses.find(({ process }) => process === id)];
  if (state === undefined || own === undefined) return {};
  const accused = statuses.filter(({ against }) => against.includes(id));
  const heard = Object.entries(state.heard).filter(([, { at }]) => clock.monotonic - at < state.options.timeout);
  const others = (ids: readonly ProcessId[]): readonly Cell[] => {
    if (status === 'crashed') return [];
    const peers = ids.filter((one) => one !== id);
    return peers.length === 0 ? [{ text: 'nobody', color: 'fault' }] : peers.map((text) => ({ text }));
  };
  return {
    role: own.belief === 'acts' ? 'works' : own.belief === 'rejoins' ? 'has stopped' : 'waits',
    tone: own.isDeclaredDead ? 'fault' : own.belief === 'acts' ? 'following' : 'seeking',
    rows: [
      { label: 'hears', cells: others(heard.map(([peer]) => peer)) },
      { label: 'is heard by', cells: others(supporters(state, clock.monotonic)) },
      { label: 'votes dead', cells: accused.map(({ process }) => ({ text: process, color: 'fault' })) },
    ],
    note: noteOf(own, statuses.length),
  };
}

function noteOf({ belief, against, isDeclaredDead }: MemberStatus, size: number): string | undefined {
  const votes = `${against.length} of ${size}`;
  if (!isDeclaredDead) {
    if (against.length === 0) return undefined;
    return against.length * 2 > size ? `${votes} vote it dead` : `${votes} vote it dead: no majority`;
  }
  if (belief === 'down' || belief === 'paused') return `declared dead by ${votes}`;
  if (belief === 'rejoins') return `alive, but hears that it is declared dead (${votes}): stops`;
  return belief === 'acts'
    ? `declared dead by ${votes}, and still works`
    : `alive, but declared dead by ${votes}: stops`;
}
