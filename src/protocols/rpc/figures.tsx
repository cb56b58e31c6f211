/** What the client believes beside what was booked: a line from each try to its effect. */

import { statesIn } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures, Ink, Size } from '../../views/figure/parts.ts';
import { Label, Note, Panel, Phrase, Reading, useScan } from '../../views/figure/parts.ts';
import { broker, heldBy } from './broker.ts';
import { brokerOf, serverOf } from './cast.ts';
import styles from './figures.module.css';
import { type PaymentRecord, scanPayments } from './ledger.ts';

/** px */
const HEAD = 32;
const ROW = { least: 30, most: 170 };
/** In a larger place all of it is larger. */
const USUAL = { width: 600, height: 330 };
/** From this height on a box has room for a second line. */
const TALL = 58;
const WIDE = 520;
/** More payments than fit in any height. */
const MOST = 40;

export function TriesAndEffects({ world, trace, scenario, onSelect }: FigureProps) {
  const payments = useScan(trace, world.events, scanPayments).slice(-MOST);
  const middle = brokerOf(scenario.processes);
  const held = statesIn(broker, world).map(heldBy)[0];
  return (
    <Panel label={payments.map(describe).join(' ') || 'No payment yet.'} least={HEAD + 2 * ROW.least} usual={USUAL}>
      {(size) => (
        <>
          <Payments
            payments={lastThatFit(payments, Math.floor((size.height - HEAD) / ROW.least))}
            size={size}
            server={serverOf(scenario.processes)}
            onEvent={(event) => onSelect({ kind: 'event', event })}
          />
          {middle !== undefined && (
            <Label x={size.width / 2} y={20} ink="held" anchor="middle">
              {middle} holds {held ?? 0}
            </Label>
          )}
        </>
      )}
    </Panel>
  );
}

interface PaymentsProps {
  readonly payments: readonly PaymentRecord[];
  readonly size: Size;
  readonly server: string;
  readonly onEvent: (event: number) => void;
}

/** Tries on the left, entries of the ledger on the right, each with a row of its own. */
function Payments({ payments, size: { width, height }, server, onEvent }: PaymentsProps) {
  const tries = payments.flatMap((payment) => payment.sends.map((send, number) => ({ payment, send, number })));
  const entries = payments
    .flatMap((payment) => payment.effects.map((effect, place) => ({ payment, ...effect, again: place > 0 })))
    .sort((a, b) => a.receipt - b.receipt);
  const rows = Math.max(tries.length, entries.length, 2);
  const row = Math.min(ROW.most, (height - HEAD - 6) / rows);
  const wide = width >= WIDE;
  const column = width * (wide ? 0.34 : 0.38);
  const [left, right] = [14, width - column];
  const y = (place: number) => HEAD + (place + 0.5) * row;
  const entryAt = new Map(entries.map(({ receipt }, place) => [receipt, place]));
  const box = { width: column - 14, height: row, wide, onEvent };
  return (
    <>
      <Note x={left} y={20} size={14}>
        {wide ? 'What the client knows' : 'Client knows'}
      </Note>
      <Note x={right} y={20} size={14}>
        {wide ? `Ledger of ${server}` : 'Ledger'}
      </Note>
      {tries.map(({ payment, send }, place) => (
        <Line
          key={send}
          payment={payment}
          send={send}
          from={column + 4}
          to={right - 4}
          y={y(place)}
          ends={payment.links.flatMap((link) => {
            const entry = entryAt.get(link.receipt);
            return link.send === send && entry !== undefined ? [y(entry)] : [];
          })}
        />
      ))}
      {tries.map((one, place) => (
        <Try key={one.send} {...one} {...box} x={left} y={y(place)} />
      ))}
      {entries.map((one, place) => (
        <Entry key={one.event} {...one} {...box} x={right} y={y(place)} />
      ))}
      {entries.length === 0 && (
        <Note x={right + 9} y={y(0) + 5} size={14}>
          empty
        </Note>
      )}
    </>
  );
}

interface BoxProps {
  readonly payment: PaymentRecord;
  readonly x: number;
  /** Its middle. */
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly wide: boolean;
  readonly onEvent: (event: number) => void;
}

function Try({
  payment,
  send,
  number,
  x,
  y,
  width,
  height,
  wide,
  onEvent,
}: BoxProps & { send: number; number: number }) {
  const { account, amount, answeredAt, sends } = payment;
  // Who tries again has had no reply.
  const isLast = number === sends.length - 1;
  return (
    <g onPointerDown={() => onEvent(send)}>
      <rect
        className={isLast && answeredAt !== undefined ? marks.plain : marks.held}
        x={x}
        y={y - height / 2 + 3}
        width={width}
        height={height - 6}
        rx={5}
      />
      <Words
        {...{ x, y, height, wide }}
        name={number === 0 ? `${account} ${amount}` : `try ${number + 1}`}
        state={!isLast ? 'no reply' : answeredAt === undefined ? 'no reply yet' : 'done ✓'}
        ink={isLast ? 'plain' : 'held'}
      />
    </g>
  );
}

interface WordsProps extends Pick<BoxProps, 'x' | 'y' | 'height' | 'wide'> {
  readonly name: string;
  readonly state: string;
  readonly ink: Ink;
}

/** What became of it stands under its name; in a low box beside it, if that is wide. */
function Words({ x, y, height, wide, name, state, ink }: WordsProps) {
  const below = height >= TALL && state !== '';
  return (
    <Reading size={wide ? 21 : 15} x={x + 12} y={below ? y - 5 : y + 6}>
      {name}
      {(below || wide) && (
        <Phrase size={16} ink={ink} {...(below ? { x: x + 12, dy: 25 } : { dx: 10 })}>
          {state}
        </Phrase>
      )}
    </Reading>
  );
}

interface EntryProps extends BoxProps {
  readonly event: number;
  readonly receipt: number;
  /** The payment was booked before. */
  readonly again: boolean;
}

function Entry({ payment, event, receipt, again, x, y, width, height, wide, onEvent }: EntryProps) {
  return (
    <g onPointerDown={() => onEvent(event)}>
      <rect
        className={again ? marks.wrong : marks.good}
        x={x}
        y={y - height / 2 + 3}
        width={width}
        height={height - 6}
        rx={5}
      />
      <Words
        {...{ x, y, height, wide }}
        name={`${receipt}. ${payment.account} ${payment.amount}`}
        state={again ? 'booked again!' : ''}
        ink="fault"
      />
    </g>
  );
}

interface LineProps {
  readonly payment: PaymentRecord;
  readonly send: number;
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /** Heights of the entries that it led to. */
  readonly ends: readonly number[];
}

/** A lost try ends half way with a cross; one that has had no effect so far is dashed. */
function Line({ payment, send, from, to, y, ends }: LineProps) {
  const middle = (from + to) / 2;
  if (payment.lost.includes(send) && ends.length === 0)
    return <path className={marks.lost} d={`M${from} ${y}H${middle}m-8 -8l16 16m0 -16l-16 16`} />;
  if (ends.length === 0) return <path className={styles.open} d={`M${from} ${y}H${middle}`} />;
  return ends.map((end) => (
    <path
      key={end}
      className={styles.done}
      d={`M${from} ${y}C${middle} ${y} ${middle} ${end} ${to} ${end}m-9 -6l9 6l-9 6`}
    />
  ));
}

/** The last payments whose tries have a row each; one at least. */
function lastThatFit(payments: readonly PaymentRecord[], rows: number): readonly PaymentRecord[] {
  let used = 0;
  const first = payments.findLastIndex((payment) => {
    used += payment.sends.length;
    return used > rows;
  });
  return payments.slice(Math.min(first + 1, payments.length - 1));
}

function describe({ account, amount, sends, effects, answeredAt }: PaymentRecord): string {
  const reply = answeredAt === undefined ? 'no reply yet' : 'answered';
  return `${account} ${amount}: sent ${sends.length} times, booked ${effects.length} times, ${reply}.`;
}

export const figures: Figures = { ledger: TriesAndEffects };
