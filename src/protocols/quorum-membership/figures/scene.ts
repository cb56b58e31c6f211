/** Whom each process hears and is answered by, whom it votes dead, and what the votes against it decide. */

import { hasJustResumed } from '../../common/recent-history.ts';
import type { Card, Cell, EventId, ProcessId, ProcessState, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, firstInMiddle, stateOf } from '../../toolkit.ts';
import { member } from '../algorithm/machine.ts';
import { payloadAt } from '../algorithm/messages.ts';
import { supporters } from '../algorithm/state.ts';
import { type MemberStatus, statusesOf } from '../story/opinions.ts';

/** The cards of a larger group show only their votes. */
const SMALL_GROUP = 3;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const statuses = statusesOf(world);
  const ids = statuses.map(({ process }) => process);
  const sides = scenario.faults.find((fault) => fault.kind === 'partition')?.groups;
  const large = sides?.length === 2 ? { columns: sides.map(firstInMiddle) } : 'ring';
  return {
    layout: ids.length > SMALL_GROUP ? large : { columns: [ids.slice(0, 2), ids.slice(2)] },
    cards: cardsOf(world, (process) => cardOf(process, statuses, trace)),
  };
}

/** A heartbeat is a vote for as long as the accused has not begun a new epoch. */
export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const { votes = [] } = payloadAt('Heartbeat', trace, send) ?? {};
  if (votes.length === 0) return undefined;
  const roles = trace.prefix(send).steps('role');
  const current = votes.filter(({ process, epoch }) => {
    const role = trace.seen(roles.findLast((id) => trace.lanes[trace.lane(id)] === process) ?? send);
    return role.kind !== 'step' || epoch >= Number(role.detail.epoch);
  });
  if (current.length === 0) return undefined;
  return `vote: ${current.length === 1 ? current[0]?.process : `${current.length} nodes`} dead`;
}

function cardOf({ id, snapshot, clock, status }: ProcessState, statuses: readonly MemberStatus[], trace: Trace): Card {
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
      { label: 'answered by', cells: others(supporters(state, clock.monotonic)) },
      { label: 'votes dead', cells: accused.map(({ process }) => ({ text: process, color: 'fault' })) },
    ].slice(statuses.length > SMALL_GROUP ? -1 : 0),
    note: noteOf(own, statuses, hasJustResumed(trace, id)),
  };
}

function noteOf(own: MemberStatus, all: readonly MemberStatus[], wasPaused: boolean): string | undefined {
  const { belief, against, isDeclaredDead } = own;
  const votes = `${against.length} of ${all.length}`;
  if (!isDeclaredDead) {
    if (against.length === 0) return undefined;
    if (against.length * 2 > all.length) return `${votes} vote it dead`;
    // Beside a declaration, “no majority” would seem to contradict it.
    return all.some((one) => one.isDeclaredDead) ? `only ${votes} vote it dead` : `${votes} vote it dead: no majority`;
  }
  if (belief === 'down' || belief === 'paused') return `declared dead by ${votes}`;
  if (belief === 'rejoins' && wasPaused) return `declared dead (${votes}) during its pause: stops`;
  if (belief === 'rejoins') return `alive, but hears that it is declared dead (${votes}): stops`;
  return belief === 'acts'
    ? `declared dead by ${votes}, and still works`
    : `alive, but declared dead by ${votes}: stops`;
}
