/** The servers and the times that they sent. Of the three tests only the one that catches an answer is shown. */
import type { Card, Cell, EventId, Group, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, roundedLength, timeText } from '../../toolkit.ts';
import { accidents, damageOf, FLIPS } from '../algorithm/lies.ts';
import { checksumOf, payloadAt, type Time, toldText } from '../algorithm/messages.ts';
import { type Answer, lastRound, type Round, serversWith } from '../story/readings.ts';
import { receivedRows, sentRows } from './code-rows.ts';

/** The bits of a time that are shown, worth 4 s down to 66 ms. */
const BITS = [22, 21, 20, 19, 18, 17, 16];
/** Hex digits of a checksum that are shown. */
const DIGITS = 4;
/** An accepted time that is further from true time is called wrong, µs. */
const WRONG = 300_000;
const NOTES: Partial<Record<Answer['verdict'], string>> = {
  outvoted: 'outvoted',
  range: 'impossible',
  unused: 'ignored',
};

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const [asker = '', ...servers] = scenario.processes;
  const round = lastRound(trace);
  const serverWith = (...behaviours: string[]) =>
    servers.find((id) =>
      scenario.faults.some((one) => one.kind === 'corrupt' && behaviours.includes(one.behaviour) && one.process === id),
    );
  const flipping = serverWith(...FLIPS.keys());
  const isCoded = scenario.options.code === 'hamming';
  const nonsensical = serverWith('nonsense');
  const watched = flipping ?? nonsensical;
  // The checksum and the range need no other server.
  const idle =
    round.accepted === undefined &&
    round.answers.values().some(({ verdict }) => verdict === 'checksum' || verdict === 'range');
  const isSkewed = (id: ProcessId) => Number(scenario.faults.some((one) => one.kind === 'skew' && one.process === id));
  // Wrong clocks come first, so that one frame holds the servers that agree.
  const others = servers.filter((id) => id !== watched).sort((a, b) => isSkewed(b) - isSkewed(a));
  return {
    layout: { rows: [watched === undefined ? [asker] : [watched, asker], others] },
    cards: cardsOf(world, ({ id, clock }) =>
      id === asker
        ? askerCard(
            round,
            watched,
            flipping === undefined ? undefined : isCoded ? 'code' : 'bits',
            nonsensical === undefined ? [] : [{ label: 'own clock', value: timeText(clock.reading) }],
          )
        : { ...serverCard(round.answers.get(id), id === flipping, isCoded), idle: idle && id !== watched },
    ),
    groups: majority(round, servers.length),
  };
}

export function sceneCaption(send: EventId, { trace }: RunSoFar): string | undefined {
  const answer = payloadAt('Time', trace, send);
  return answer && Object.values(accidents)[damageOf(answer).flips - 1];
}

function serverCard(answer: Answer | undefined, showsBits: boolean, isCoded: boolean): Card {
  const note = answer && NOTES[answer.verdict];
  const rows: readonly Row[] = showsBits
    ? [
        { label: 'says', value: answer && toldText(answer.sent) },
        { label: 'in binary (part)', cells: bitCells(answer, 'sent') },
        { label: 'checksum', value: answer?.message.checksum.slice(-DIGITS) },
      ]
    : [{ label: 'says', value: answer && toldText(answer.message.time) }];
  return {
    role: '',
    tone: note === undefined || answer?.verdict === 'unused' ? 'neutral' : 'fault',
    rows: showsBits && isCoded ? sentRows(answer?.message) : rows,
    note,
  };
}

/** `watched`: the server whose answers are damaged or nonsense. `detail`: how flipped bits are shown. */
function askerCard(
  { answers, accepted }: Round,
  watched: ProcessId | undefined,
  detail: 'bits' | 'code' | undefined,
  ownClock: readonly Row[],
): Card {
  const sent = answers.get(watched ?? '');
  const answer = sent?.verdict === 'under way' ? undefined : sent;
  const note = noteOf(answers, accepted);
  const accepts: Row = { label: 'accepts', value: accepted && timeText(accepted.time) };
  const received: readonly Row[] =
    detail === 'code'
      ? [...receivedRows(answer), ...ownClock]
      : [
          { label: 'reads', value: answer && toldText(answer.message.time) },
          ...(detail === 'bits' ? [{ label: 'in binary (part)', cells: bitCells(answer, 'received') }] : []),
          ...ownClock,
          { label: 'checksum', value: answer && checksumsOf(answer.message) },
        ];
  return {
    role: '',
    tone: accepted === null || isWrong(accepted) ? 'fault' : 'following',
    rows: watched === undefined ? [accepts] : [...received, accepts],
    note,
  };
}

function checksumsOf(answer: Time): string {
  const { checksum } = answer;
  const computed = checksumOf(answer);
  return `${computed.slice(-DIGITS)} ${checksum === computed ? '=' : '≠'} ${checksum.slice(-DIGITS)}`;
}

function isWrong(accepted: Round['accepted']): boolean {
  return Math.abs(accepted?.error ?? 0) > WRONG;
}

function noteOf(answers: Round['answers'], accepted: Round['accepted']): string | undefined {
  if (accepted === null)
    return `${serversWith('waits', { answers, accepted }).length > 0 ? 'no majority' : 'no valid answer'}: accepts no time`;
  if (accepted !== undefined && isWrong(accepted)) return `${roundedLength(Math.abs(accepted.error))} wrong`;
  const [server, damaged] = [...answers].find(([, { verdict }]) => verdict === 'checksum') ?? [];
  if (damaged?.message.code) return `not corrected: ignores ${server}`;
  if (server !== undefined) return `recomputed checksum differs: ignores ${server}`;
  const [implausible] = [...answers].find(([, { verdict }]) => verdict === 'range') ?? [];
  return implausible && `too far from its own clock: rejects ${implausible}`;
}

/** Each bit that differs between what was sent and what was received has a cell of its own. */
function bitCells(answer: Answer | undefined, side: 'sent' | 'received'): readonly Cell[] {
  if (answer === undefined) return [];
  // Without bitwise operators, which know 32 bits only.
  const bitsOf = (time: number) => BITS.map((bit) => Math.floor(Math.abs(time) / 2 ** bit) % 2).join('');
  const both = { sent: bitsOf(answer.sent), received: bitsOf(answer.message.time) };
  const text = both[side];
  const cells: Cell[] = [];
  let from = 0;
  for (const place of BITS.keys()) {
    if (both.sent[place] === both.received[place]) continue;
    cells.push(
      { text: text.slice(from, place) },
      { text: text[place], color: side === 'sent' ? 'blue' : 'red', style: 'solid' },
    );
    from = place + 1;
  }
  return [...cells, { text: text.slice(from) }].filter((cell) => cell.text !== '');
}

/** Shown only where it outvotes somebody. */
function majority(round: Round, servers: number): readonly Group[] {
  const of = serversWith('agrees', round);
  return serversWith('outvoted', round).length === 0
    ? []
    : [{ of, label: `${of.length} of ${servers} agree`, tone: 'leading' }];
}
