/** The servers and the times that they sent. Of the three tests only the one that catches an answer is shown. */
import { timeText } from '../../core/base/words.ts';
import type { ProcessId, RunSoFar, World } from '../../core/sim/define.ts';
import { type Card, type Cell, cardsOf, type Group, type Row, type Scene } from '../../draw/scene/parts.ts';
import { checksumOf, type Time, toldText } from './messages.ts';
import { type Answer, lastRound, type Round } from './readings.ts';

/** The bits of a time that are shown, worth 4 s down to 66 ms. */
const BITS = [22, 21, 20, 19, 18, 17, 16];
/** Hex digits of a checksum that are shown. */
const DIGITS = 4;
/** An accepted time that is further from true time is called wrong, µs. */
const WRONG = 300_000;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const [asker = '', ...servers] = scenario.processes;
  const round = lastRound(trace);
  const flipping = scenario.faults.flatMap((fault) =>
    fault.kind === 'corrupt' && fault.behaviour === 'flip-bit' ? [fault.process] : [],
  );
  const watched = servers.find((id) => flipping.includes(id));
  return {
    layout: { rows: [watched === undefined ? [asker] : [watched, asker], servers.filter((id) => id !== watched)] },
    cards: cardsOf(world, ({ id }) =>
      id === asker ? askerCard(round, watched) : serverCard(round.answers.get(id), id === watched),
    ),
    groups: majority(round, servers.length),
  };
}

function serverCard(answer: Answer | undefined, showsBits: boolean): Card {
  const note = answer?.verdict === 'outvoted' ? 'outvoted' : answer?.verdict === 'range' ? 'impossible' : undefined;
  const rows: readonly Row[] = showsBits
    ? [
        { label: 'sent', value: answer && toldText(answer.sent) },
        { label: 'in binary (part)', cells: bitCells(answer, 'sent') },
        { label: 'checksum', value: answer?.message.checksum.slice(-DIGITS) },
      ]
    : [{ label: 'sent', value: answer && toldText(answer.message.time) }];
  return { role: '', tone: note === undefined ? 'neutral' : 'fault', rows, note };
}

/** `watched`: the server whose bits are flipped. */
function askerCard({ answers, accepted }: Round, watched: ProcessId | undefined): Card {
  const sent = answers.get(watched ?? '');
  const answer = sent?.verdict === 'under way' ? undefined : sent;
  const note = noteOf(answers, accepted);
  const accepts: Row = { label: 'accepts', value: accepted && timeText(accepted.time) };
  const received: readonly Row[] = [
    { label: 'arrives as', value: answer && toldText(answer.message.time) },
    { label: 'in binary (part)', cells: bitCells(answer, 'received') },
    {
      label: 'checksum',
      value: answer && checksumsOf(answer.message),
    },
  ];
  return {
    role: '',
    tone: accepted === null || isWrong(accepted) ? 'fault' : 'following',
    rows: watched === undefined ? [accepts] : [...received, accepts],
    note,
  };
}

function checksumsOf({ round, time, checksum }: Time): string {
  const computed = checksumOf(round, time);
  return `${computed.slice(-DIGITS)} ${checksum === computed ? '=' : '≠'} ${checksum.slice(-DIGITS)}`;
}

function isWrong(accepted: Round['accepted']): boolean {
  return Math.abs(accepted?.error ?? 0) > WRONG;
}

function noteOf(answers: Round['answers'], accepted: Round['accepted']): string | undefined {
  if (accepted === null) return 'no majority: accepts no time';
  if (accepted !== undefined && isWrong(accepted)) return `${timeText(Math.abs(accepted.error), 1)} wrong`;
  const [server] = [...answers].find(([, { verdict }]) => verdict === 'checksum') ?? [];
  return server && `recomputed checksum differs: ignores ${server}`;
}

/** The first bit that differs between what was sent and what was received has a cell of its own. */
function bitCells(answer: Answer | undefined, side: 'sent' | 'received'): readonly Cell[] {
  if (answer === undefined) return [];
  // Without bitwise operators, which know 32 bits only.
  const bitsOf = (time: number) => BITS.map((bit) => Math.floor(Math.abs(time) / 2 ** bit) % 2).join('');
  const both = { sent: bitsOf(answer.sent), received: bitsOf(answer.message.time) };
  const [text, flipped] = [both[side], [...both.sent].findIndex((bit, place) => bit !== both.received[place])];
  if (flipped < 0) return [{ text }];
  return [
    { text: text.slice(0, flipped) },
    { text: text[flipped], color: side === 'sent' ? 'blue' : 'red', style: 'solid' },
    { text: text.slice(flipped + 1) },
  ];
}

/** Shown only where it outvotes somebody. */
function majority({ answers }: Round, servers: number): readonly Group[] {
  const those = (wanted: Answer['verdict']) =>
    [...answers].flatMap(([id, { verdict }]) => (verdict === wanted ? [id] : []));
  const of = those('agrees');
  return those('outvoted').length === 0 ? [] : [{ of, label: `${of.length} of ${servers} agree`, tone: 'leading' }];
}
