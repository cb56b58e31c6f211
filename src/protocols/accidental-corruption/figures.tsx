/** The answers of a round as intervals on one line: most overlap, and the wrong ones fail a test. */

import { type ScaleLinear, scaleLinear } from 'd3';
import { useMemo } from 'react';
import { listOf, timeText } from '../../base/words.ts';
import type { ProcessId } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { type FigureProps, type Figures, Label, Name, Note, Panel, useScan } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { BITS_WIDTH, FlippedBits } from './flipped-bits.tsx';
import { type Answer, type Round, scanRounds, type Verdict } from './readings.ts';
import { distance } from './tell.ts';

const HEAD = 26;
const FOOT = 30;
const NAMES = 48;
/** Room for the verdicts beside the answers, px. */
const VERDICTS = { wide: 122, narrow: 100 };
const FAR_WORDS = 130;
const WIDE = 520;
/** What is further from true time stands at the edge, and an accepted time that far away is wrong, µs. */
const FAR = 5_000_000;
const WRONG = 300_000;

const WORDS: Readonly<Record<Verdict, string>> = {
  waits: '',
  agrees: '',
  outvoted: 'outvoted',
  unused: 'not used',
  checksum: 'checksum',
  range: 'impossible',
};

export function Answers({ world, trace, scenario, onSelect }: FigureProps) {
  const rounds = useScan(trace, world.events, scanRounds);
  const round = rounds.at(-1);
  // Until a round is decided, the one before still holds.
  const decided = rounds.findLast(({ accepted }) => accepted !== undefined);
  /** The whole run, so that the picture stands still. */
  const whole = useScan(trace, trace.length, scanRounds);
  const domain = useMemo(() => domainOf(whole), [whole]);
  const [asker = '', ...servers] = scenario.processes;
  return (
    <Panel
      label={inWords(asker, decided)}
      least={HEAD + FOOT + 24 * servers.length}
      usual={{ width: 680, height: HEAD + FOOT + 50 * servers.length }}
    >
      {({ width, height }) => {
        const right = width - (width < WIDE ? VERDICTS.narrow : VERDICTS.wide);
        const x = scaleLinear(domain, [NAMES + 8, right - 8]).clamp(true);
        const row = Math.min(64, (height - HEAD - FOOT) / servers.length);
        const bottom = HEAD + row * servers.length;
        return (
          <>
            {servers.map((server, place) => (
              <Row
                key={server}
                server={server}
                answer={round?.answers.get(server)}
                before={round === decided ? undefined : decided?.answers.get(server)}
                box={{ y: HEAD + place * row + 4, height: row - 8 }}
                x={x}
                right={right}
                onEvent={(event) => onSelect({ kind: 'event', event })}
              />
            ))}
            <path className={styles.truth} d={`M${x(0)} ${HEAD - 6}V${bottom + 2}`} />
            <Note x={x(0)} y={14} anchor="middle">
              true time
            </Note>
            <Accepted round={decided} asker={asker} x={x} bottom={bottom} />
            {servers.map((server, place) => (
              <FarAway
                key={server}
                answer={round?.answers.get(server)}
                before={decided?.answers.get(server)}
                x={right - 16}
                y={HEAD + (place + 0.5) * row}
              />
            ))}
          </>
        );
      }}
    </Panel>
  );
}

type Scale = ScaleLinear<number, number>;

function domainOf(rounds: readonly Round[]): [number, number] {
  let [low, high] = [-20_000, 20_000];
  for (const { answers } of rounds)
    for (const answer of answers.values()) {
      if (Math.abs(answer.low) < FAR) low = Math.min(low, answer.low);
      if (Math.abs(answer.high) < FAR) high = Math.max(high, answer.high);
    }
  const margin = (high - low) * 0.08;
  return [low - margin, high + margin];
}

interface RowProps {
  readonly server: ProcessId;
  readonly answer: Answer | undefined;
  /** Of the round before, while a new answer is awaited. */
  readonly before: Answer | undefined;
  readonly box: { readonly y: number; readonly height: number };
  readonly x: Scale;
  readonly right: number;
  readonly onEvent: (event: number) => void;
}

function Row({ server, answer, before, box, x, right, onEvent }: RowProps) {
  const middle = box.y + box.height / 2;
  const [left = 0, end = 0] = x.range();
  return (
    <g>
      <Name x={12} y={middle + 5}>
        {server}
      </Name>
      <rect className={marks.track} x={left} width={end - left} {...box} rx={6} />
      {answer === undefined && before !== undefined && (
        <g className={styles.before}>
          <Interval answer={before} x={x} box={box} />
        </g>
      )}
      {answer !== undefined && (
        // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events has buttons
        <g onClick={() => onEvent(answer.event)}>
          <Interval answer={answer} x={x} box={box} />
          <Label x={right} y={middle + 5} size={14} ink="fault">
            {WORDS[answer.verdict] !== '' && `✗ ${WORDS[answer.verdict]}`}
          </Label>
        </g>
      )}
    </g>
  );
}

function Interval({
  answer: { low, high, sent, received, verdict },
  x,
  box,
}: Pick<RowProps, 'x' | 'box'> & { readonly answer: Answer }) {
  const middle = box.y + box.height / 2;
  if (Math.abs(low) > FAR) return null;
  const width = Math.max(6, x(high) - x(low));
  const isRejected = verdict === 'checksum' || verdict === 'outvoted';
  const look = isRejected ? marks.crashed : verdict === 'agrees' ? marks.good : marks.beliefSoft;
  const [left = 0, right = 0] = x.range();
  const isAtRight = x(low) - left > right - x(high);
  return (
    <>
      <rect className={look} x={x(low)} width={width} {...box} rx={6} />
      {isRejected && <path className={marks.lost} d={`M${x(low) - 6} ${middle}h${width + 12}`} />}
      {verdict === 'checksum' && right - left > 2.2 * BITS_WIDTH && (
        <FlippedBits
          sent={sent}
          received={received}
          x={isAtRight ? left + 14 : right - BITS_WIDTH - 8}
          middle={middle}
        />
      )}
    </>
  );
}

/** An answer beyond the edge, on a ground of its own: the lines of time pass behind it. */
function FarAway({
  answer,
  before,
  x,
  y,
}: Pick<RowProps, 'answer' | 'before'> & { readonly x: number; readonly y: number }) {
  const low = (answer ?? before)?.low ?? 0;
  if (Math.abs(low) <= FAR) return null;
  return (
    <g pointerEvents="none">
      <rect className={marks.track} x={x - FAR_WORDS} y={y - 9} width={FAR_WORDS} height={18} />
      <g className={answer === undefined ? styles.before : undefined}>
        <Label x={x} y={y + 5} size={14} ink="fault" anchor="end">
          {distance(low)} away →
        </Label>
      </g>
    </g>
  );
}

interface AcceptedProps {
  readonly round: Round | undefined;
  readonly asker: ProcessId;
  readonly x: Scale;
  readonly bottom: number;
}

function Accepted({ round, asker, x, bottom }: AcceptedProps) {
  const accepted = round?.accepted;
  const middle = x(accepted?.error ?? 0);
  const [left = 0, right = 0] = x.range();
  const isWrong = accepted === null || Math.abs(accepted?.error ?? 0) > WRONG;
  return (
    <g>
      {accepted != null && (
        <path className={isWrong ? styles.acceptedWrong : styles.accepted} d={`M${middle} ${HEAD - 2}V${bottom + 4}`} />
      )}
      <Name
        anchor="middle"
        ink={isWrong ? 'fault' : 'good'}
        x={Math.min(Math.max(middle, left + 96), right - 40)}
        y={bottom + 22}
      >
        {acceptedText(asker, round)}
      </Name>
    </g>
  );
}

function acceptedText(asker: ProcessId, round: Round | undefined): string {
  if (round?.accepted === undefined) return `${asker} knows no time yet`;
  if (round.accepted === null) return 'no majority';
  const { error } = round.accepted;
  return Math.abs(error) > WRONG ? `${asker} is ${timeText(Math.abs(error))} wrong` : `${asker} accepts this time`;
}

function inWords(asker: ProcessId, round: Round | undefined): string {
  const wrong = [...(round?.answers ?? [])]
    .filter(([, { verdict }]) => WORDS[verdict] !== '')
    .map(([server]) => server);
  const left = wrong.length === 0 ? '' : ` Not used: ${listOf(wrong)}.`;
  return `${acceptedText(asker, round)}.${left}`;
}

export const figures: Figures = { readings: Answers };
