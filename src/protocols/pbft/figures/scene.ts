/** Each replica's order of requests and its votes for the next one; the client's replies. Only we see who lies. */

import type { Card, Cell, ProcessState, Row, RunSoFar, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf, statesIn } from '../../toolkit.ts';
import { type Client, repliesOf } from '../algorithm/client.ts';
import { FAKE, liarsAt } from '../algorithm/lies.ts';
import { type Entry, entryText, isSameCommand } from '../algorithm/messages.ts';
import { votesFor } from '../algorithm/phases.ts';
import { replica } from '../algorithm/replica.ts';
import { isPrimary, type Replica, slotOf } from '../algorithm/state.ts';
import { type Needed, neededBy } from './needed.ts';

/** A card shows its latest numbers. */
const SHOWN = 2;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const liars = liarsAt(scenario, world.at);
  const loyal = statesIn(replica, world).filter(({ self }) => !liars.includes(self.id));
  const { processes, clients } = scenario;
  const square = [processes.filter((_, place) => place % 3 === 0), processes.slice(1, 3)];
  return {
    layout: processes.length > 4 ? 'ring' : { columns: [clients, ...square].filter(({ length }) => length > 0) },
    cards: cardsOf(world, (process) => {
      const state = stateOf(replica, process.snapshot);
      const needed = neededBy(process.id, scenario);
      if (state === undefined) return cardOfClient(process, trace, needed.Reply);
      const role = state.isChanging ? 'wants' : isPrimary(state) ? 'primary,' : 'backup,';
      const card = { role: `${role} view ${state.view}`, rows: rowsOf(state, needed) };
      if (liars.includes(process.id)) return { ...card, tone: 'fault', note: 'lies' };
      return process.status === 'up' ? { ...card, ...consequence(state, loyal) } : card;
    }),
  };
}

/** What a replica holds for a number. A proposal ends with its view. */
function entryOf(state: Replica, seq: number): Entry | null {
  const { committed, proposal } = slotOf(state, seq);
  return committed ?? (state.isChanging || proposal?.view === state.view ? proposal : null);
}

function latestEntries(state: Replica): readonly Entry[] {
  // A liar's vote can make the log longer than what the replica has accepted.
  const first = Math.max(1, state.log.length - 2 * SHOWN);
  const recent = Array.from({ length: 2 * SHOWN }, (_, index) => entryOf(state, first + index) ?? []).flat();
  return (recent.length > 0 ? recent : [entryOf(state, state.executed) ?? []].flat()).slice(-SHOWN);
}

/** The votes are those for the first request shown that is not executed, or else for the last one. */
function rowsOf(state: Replica, needed: Needed): readonly Row[] {
  const entries = latestEntries(state);
  const seq = (entries.find((one) => one.seq > state.executed) ?? entries.at(-1))?.seq ?? 0;
  const { proposal, prepares, commits, prepared, committed } = slotOf(state, seq);
  const row = (label: string, votes: number, of: number): Row => ({
    label,
    count: committed ? of : Math.min(votes, of),
    of,
  });
  const isPrepared = prepared !== null && prepared.view === proposal?.view;
  const prepareVotes = proposal === null ? 0 : 1 + votesFor(proposal, prepares);
  return [
    { label: 'order', cells: entries.map((entry) => cellOf(entry, entry.seq <= state.executed)) },
    row('prepare votes', isPrepared ? needed.Prepare : prepareVotes, needed.Prepare),
    row('commit votes', proposal === null ? 0 : votesFor(proposal, commits), needed.Commit),
  ].filter((one) => !('of' in one) || one.of !== 0);
}

function cellOf(entry: Entry, isExecuted: boolean): Cell {
  const color = entry.command === null ? 'grey' : (entry.command.value ?? 'read');
  return { text: entryText(entry), color, style: isExecuted ? 'solid' : 'dashed' };
}

function consequence(state: Replica, loyal: readonly Replica[]): Card {
  const entries = latestEntries(state);
  const differs = ({ seq, command }: Entry, other: Replica) => {
    const theirs = entryOf(other, seq);
    return theirs !== null && !isSameCommand(theirs.command, command);
  };
  const { executed, view, isChanging, checkpoint } = state;
  const opponent = loyal.find((other) =>
    entries.some((one) => one.seq <= Math.min(executed, other.executed) && differs(one, other)),
  );
  if (opponent !== undefined) return { tone: 'fault', note: `disagrees with ${opponent.self.id}` };
  if (checkpoint > executed) return { note: `behind checkpoint ${checkpoint}` };
  const next = entries.find(({ seq }) => seq > executed);
  const prepared = next === undefined ? null : slotOf(state, next.seq).prepared;
  if (prepared !== null && !differs(prepared, state)) return { note: `prepared in view ${prepared.view}` };
  if (isChanging) return { note: 'gave up on the primary' };
  if (next === undefined) return entries.length === 0 ? {} : { note: `executed ${entries.map(entryText).at(-1)}` };
  const rival = loyal.find((other) => other.view === view && differs(next, other));
  return rival === undefined ? {} : { note: `${rival.self.id} was told otherwise` };
}

function cardOfClient(process: ProcessState, trace: Trace, needed: number): Card {
  const state = process.snapshot.context as Client;
  const card = clientCard(process, trace);
  const cells = repliesOf(state).map(({ result }) => ({
    text: result ?? 'ok',
    color: result === FAKE ? 'orange' : (result ?? 'green'),
  }));
  const equal = Math.max(0, ...cells.map(({ text }) => cells.filter((other) => other.text === text).length));
  const rows = [
    { label: 'replies', cells },
    { label: 'equal', count: equal, of: needed },
  ];
  const isFooled = cells.filter(({ text }) => text === FAKE).length >= needed;
  return {
    ...card,
    rows: [...(card.rows ?? []), ...rows],
    ...(isFooled ? { tone: 'fault', note: 'believes a lie' } : {}),
  };
}
