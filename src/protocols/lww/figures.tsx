/** Writes in the order in which they were accepted, above the order of their timestamps: crossed lines are clocks that disagree. */

import type { EventId, Scan, Trace } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures, Point } from '../../views/figure/parts.ts';
import { Empty, Label, Note, Panel, Tile, useScan } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { isLater, stampText, stepAt, type Version } from './messages.ts';

/** Size of a card, least room for a column, place of the first row, px. */
const CARD = { width: 108, height: 50 } as const;
const COLUMN = { least: 118, most: 250 } as const;
const TOP = 26;
const SIDE = 18;
/** More writes than fit in any width. */
const MOST = 40;

interface Write extends Version {
  readonly event: EventId;
  readonly replica: string;
  /** `replaced`: by one that knew it; `lost`: to one that did not; `wrong`: to one that happened before it. */
  readonly outcome: 'kept' | 'replaced' | 'lost' | 'wrong';
}

export function TwoOrders({ world, trace, selection, onSelect }: FigureProps) {
  const all = useScan(trace, world.events, scanWrites);
  if (all.length === 0) return <Empty>No client has written yet. Press Play.</Empty>;
  return (
    <Panel label={inWords(all)} least={200} usual={{ width: 560, height: 250 }}>
      {({ width, height }) => {
        const writes = all.slice(-Math.max(Math.floor((width - 2 * SIDE) / COLUMN.least), 2));
        const column = Math.min(Math.max((width - 2 * SIDE) / writes.length, COLUMN.least), COLUMN.most);
        const byStamp = [...writes].sort(byTimestamp);
        const bottom = Math.min(Math.max(height - CARD.height - 32, TOP + CARD.height + 50), TOP + 260);
        const left = (width - writes.length * column) / 2;
        const x = (index: number) => left + (index + 0.5) * column;
        return (
          <>
            <Note x={SIDE} y={16}>
              accepted in this order →
            </Note>
            <Note x={SIDE} y={bottom + CARD.height + 18}>
              order of the timestamps → the last one wins
            </Note>
            {writes.map((write, index) => (
              <Written
                key={write.write}
                write={write}
                from={{ x: x(index), y: TOP }}
                to={{ x: x(byStamp.indexOf(write)), y: bottom }}
                isChosen={selection?.kind === 'event' && selection.event === write.event}
                onPress={() => onSelect({ kind: 'event', event: write.event })}
              />
            ))}
          </>
        );
      }}
    </Panel>
  );
}

interface WrittenProps {
  readonly write: Write;
  readonly from: Point;
  readonly to: Point;
  readonly isChosen: boolean;
  readonly onPress: () => void;
}

/** One write at its place in either order, and the line between. */
function Written({ write, from, to, isChosen, onPress }: WrittenProps) {
  const [top, bottom] = [from.y + CARD.height + 2, to.y - 2];
  const middle = (top + bottom) / 2;
  const card = { title: `${write.key}=${write.value}`, outcome: write.outcome, isChosen };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events has buttons
    <g className={marks.pressable} onClick={onPress}>
      <path
        className={OUTCOMES[write.outcome].line}
        d={`M${from.x},${top}C${from.x},${middle} ${to.x},${middle} ${to.x},${bottom}`}
      />
      <Card {...from} {...card} note={`at ${write.replica}`} />
      <Card {...to} {...card} note={stampText(write.stamp)} />
    </g>
  );
}

const LOST = { line: marks.lost, card: marks.wrong, ink: 'fault' } as const;
const OUTCOMES = {
  kept: { line: styles.kept, card: marks.beliefSoft, ink: 'plain' },
  replaced: { line: marks.open, card: marks.open, ink: 'muted' },
  lost: LOST,
  wrong: LOST,
} as const;

interface CardProps extends Point {
  readonly outcome: Write['outcome'];
  readonly isChosen: boolean;
  readonly title: string;
  readonly note: string;
}

function Card({ x, y, title, note, outcome, isChosen }: CardProps) {
  return (
    <g transform={`translate(${x} ${y})`}>
      <Tile x={-CARD.width / 2} y={0} {...CARD} look={OUTCOMES[outcome].card} isLatest={isChosen} />
      <Label y={22} size={18} anchor="middle" ink={OUTCOMES[outcome].ink} struck={outcome !== 'kept'} mono>
        {title}
      </Label>
      <Note y={40} size={12} anchor="middle" mono>
        {note}
      </Note>
    </g>
  );
}

function scanWrites(): Scan<readonly Write[]> {
  const writes = new Map<string, Write>();
  const knows = (trace: Trace, later: Write, { event }: Write) => {
    const lane = trace.lane(event);
    return trace.vector(later.event, lane) >= trace.vector(event, lane);
  };
  const read = (trace: Trace, event: EventId) => {
    const step = stepAt(trace, event);
    if (step?.name === 'accept') {
      const version = step.detail;
      writes.set(version.write, { ...version, event, replica: step.process, outcome: 'kept' });
    } else if (step?.name === 'discard') {
      const { winner, loser } = step.detail;
      const [kept, lost] = [writes.get(winner), writes.get(loser)];
      if (kept === undefined || lost === undefined || lost.outcome === 'wrong' || lost.outcome === 'replaced') return;
      writes.set(loser, {
        ...lost,
        outcome: knows(trace, lost, kept) ? 'wrong' : knows(trace, kept, lost) ? 'replaced' : 'lost',
      });
    }
  };
  return { read, result: () => [...writes.values()].slice(-MOST) };
}

function byTimestamp(a: Write, b: Write): number {
  return isLater(a.stamp, b.stamp) ? 1 : -1;
}

function inWords(writes: readonly Write[]): string {
  const byStamp = [...writes].sort(byTimestamp);
  const names = (list: readonly Write[]) => list.map(({ key, value }) => `${key}=${value}`).join(', ') || 'none';
  const lost = writes.filter(({ outcome }) => outcome === 'lost' || outcome === 'wrong');
  return `${writes.length < MOST ? 'Writes' : `The last ${MOST} writes`} in the order in which they were accepted: ${names(writes)}. By timestamp: ${names(byStamp)}. Lost: ${names(lost)}`;
}

export const figures: Figures = {
  stamps: TwoOrders,
};
