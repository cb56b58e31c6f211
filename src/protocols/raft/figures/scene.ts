/** Each server's term, vote and latest entries. */

import * as words from '#strings/scene.ts';
import type { Card, Cell, EventId, Row, RunSoFar, Scenario, Scene, Trace, World } from '../../toolkit.ts';
import { cardsOf, clientCard, stateOf, statesIn } from '../../toolkit.ts';
import { compactedIndex, entryAt, lastIndex, termAt } from '../algorithm/log.ts';
import { raftProcess } from '../algorithm/machine.ts';
import { payloadAt } from '../algorithm/messages.ts';
import { configurationAt, voterCount } from '../algorithm/quorum.ts';
import { keepsLog, keepsTerm, keepsVote, type RaftContext } from '../algorithm/state.ts';
import * as captions from '../algorithm/strings.ts';
import * as strings from '../strings.ts';
import { votesOf } from './describe.ts';
import { COMPACTED, isInitial, labelOf } from './entry-words.ts';

/** The most values of a server, and the latest indices of the logs: usually, and to reach the end of a short log. */
const SHOWN = { values: 4, entries: 12, behind: 40 };

export function scene(world: World, { trace, scenario }: RunSoFar): Scene {
  const showsVotes = world.isHeld || scenario.rules !== undefined;
  const showsValues = isAboutReads(scenario) && !showsVotes;
  const firstSide = scenario.faults.find((one) => one.kind === 'partition')?.groups.find((ids) => ids.includes('S1'));
  const lengths = statesIn(raftProcess, world).map(({ log }) => lastIndex(log));
  const longest = Math.max(0, ...lengths);
  const ends = lengths.filter((length) => length > Math.max(0, longest - SHOWN.behind));
  const first = Math.min(Math.max(0, longest - SHOWN.entries) + 1, ...ends);
  return {
    crowd: {
      first,
      badge: true,
      steady: true,
      subscript: showsValues ? undefined : strings.term,
      timers: showsValues ? [] : ['electionTimeout'],
      // The last clients sit beside S1, so one wall can separate the sides.
      order: scenario.clients.filter((id) => !firstSide?.includes(id)),
      legend: [
        { mark: 'timer', tone: 'following', label: strings.legendTimer },
        { mark: 'solid', label: strings.legendCommitted },
        { mark: 'dashed', label: strings.legendTentative },
        { mark: 'under way', label: words.stillUnderWay },
      ],
    },
    cards: cardsOf(world, (process) => {
      const state = stateOf(raftProcess, process.snapshot);
      if (state === undefined) return asClient(clientCard(process, trace));
      if (showsValues) return valuesCard(state);
      return serverCard(state, first, process.status === 'crashed' ? undefined : process.snapshot.value, showsVotes);
    }),
  };
}

/** A refusal names a higher term. Where reads depend on it, the answer to a heartbeat says what it means for them. */
export function sceneCaption(send: EventId, { scenario, trace }: RunSoFar): string | undefined {
  const refusal = refusalByTerm(send, trace);
  if (refusal !== undefined) return refusal;
  const reply = payloadAt('AppendEntriesReply', trace, send);
  if (!reply?.success || reply.match > reply.prevIndex) return undefined;
  const { reads } = scenario.options;
  return reads === 'lease' ? strings.grantsLease : reads === 'read-index' ? strings.stillLeads : undefined;
}

/** The words of a reply that refuses a request of an earlier term (§5.1). */
function refusalByTerm(send: EventId, trace: Trace): string | undefined {
  const append = payloadAt('AppendEntriesReply', trace, send);
  const vote = payloadAt('RequestVoteReply', trace, send) ?? payloadAt('PreVoteReply', trace, send);
  const reply = append?.success === false ? append : vote?.granted === false ? vote : undefined;
  if (reply === undefined || reply.term <= (termIn(trace.extra(trace.cause(send))) ?? Infinity)) return undefined;
  return strings.inTerm(append ? captions.refused : captions.no, reply.term);
}

export function heldCaption(caption: string, payload: unknown): string {
  const term = termIn(payload);
  const isNamed = term === undefined || caption.endsWith(strings.inTerm('', term));
  return isNamed ? caption : strings.inTerm(caption, term);
}

function termIn(payload: unknown): number | undefined {
  return payload instanceof Object && 'term' in payload && typeof payload.term === 'number' ? payload.term : undefined;
}

/**
 * Where a stream of reads skips the log, the scene shows the values that each server would answer, and not its log.
 * A single read does not count: a press adds one, and must not replace the figure.
 */
export function isAboutReads({ options, workload }: Scenario): boolean {
  return skipsLog(options) && workload.some(({ op, when }) => op === 'read' && !('at' in when));
}

function skipsLog({ reads = 'log' }: { readonly reads?: unknown }): boolean {
  return reads !== 'log';
}

function asClient(card: Card): Card {
  return { ...withPlainResult(card), role: card.role || strings.client };
}

/** A membership change or a transfer answers `true`. An abridged list of servers is left out. */
export function withPlainResult(card: Card): Card {
  const rows = (card.rows ?? []).map((row) =>
    'value' in row && typeof row.value === 'string'
      ? { ...row, value: row.value.replace(/ \S*…\S*/, '').replace(/ = true$/, `: ${words.done}`) }
      : row,
  );
  return { ...card, rows };
}

function valuesCard(context: RaftContext): Card {
  const { term, state } = context;
  const cells = state.values
    .entries()
    .slice(0, SHOWN.values)
    .map(([key, value]) => ({ text: `${key}=${value}`, color: value }));
  return {
    color: term,
    rows: [
      { label: strings.term, value: term, stable: keepsTerm(context) },
      { label: strings.stores, cells },
    ],
  };
}

function logCells(state: RaftContext, first: number): readonly Cell[] {
  const { log, commitIndex } = state;
  return Array.from({ length: Math.max(0, lastIndex(log) - first + 1) }, (_, place): Cell => {
    const index = first + place;
    const entry = index > compactedIndex(log) ? entryAt(log, index) : undefined;
    if (entry === undefined) return COMPACTED;
    const text = isInitial(entry) ? '·' : labelOf(entry, configurationAt(state, index - 1));
    return { text, subscript: entry.term, color: entry.term, style: index <= commitIndex ? 'solid' : 'dashed' };
  });
}

/** `showsVotes`: also after the election, since they explain a move by hand or what a changed rule has done. */
function serverCard(state: RaftContext, first: number, role: unknown, showsVotes: boolean): Card {
  const { term, votedFor, log } = state;
  const votes = words.countOf(votesOf(state).granted.length, voterCount(state));
  // Once a term has entries, its election plays no part any more.
  const isSettled = !showsVotes && termAt(log, lastIndex(log)) === term && role !== 'pre-candidate';
  const election =
    role === 'candidate' || role === 'pre-candidate' || (role === 'leader' && log.configured === null)
      ? { label: words.votes, value: isSettled ? null : votes }
      : { label: strings.votedFor, value: isSettled ? null : votedFor, stable: keepsVote(state) };
  return {
    color: term,
    rows: [
      { label: strings.term, value: term, stable: keepsTerm(state) },
      isSettled && skipsLog(state.self.options) ? storedRow(state) : election,
      { label: strings.log, cells: logCells(state, first), stable: keepsLog(state) },
    ],
  };
}

/** The values that the server would answer. They have no colour, since the colours beside the logs are terms. */
function storedRow({ state }: RaftContext): Row {
  const values = state.values.entries().map(([key, value]) => `${key}=${value}`);
  return { label: strings.stores, value: values.slice(0, SHOWN.values).join(' ') || null };
}
