/** Several servers: the interval that each one's answer leaves for the true offset, and where most of them meet. */

import { scaleLinear } from 'd3';
import { amount, signed } from '../../views/clocks/clock-track.ts';
import marks from '../../views/figure/marks.module.css';
import { Label, Name, Reading, type Size } from '../../views/figure/parts.ts';
import { type Agreement, intervalOf } from './agreement.ts';
import type { Exchange } from './messages.ts';

const NAMES = 60;
const HEAD = 40;
const FOOT = 44;

export interface AgreementProps {
  readonly client: string;
  readonly servers: readonly string[];
  readonly exchanges: readonly Exchange[];
  /** undefined: no majority; null: the client still waits for answers. */
  readonly agreement: Agreement | undefined | null;
  /** By how much the client's clock truly was behind. */
  readonly truth: number;
  readonly size: Size;
}

export function AgreementFigure({ client, servers, exchanges, agreement, truth, size }: AgreementProps) {
  const { width, height } = size;
  const intervals = exchanges.map(intervalOf);
  const ends = [truth, ...intervals.flatMap(({ low, high }) => [low, high])];
  const [low, high] = [Math.min(...ends), Math.max(...ends)];
  const x = scaleLinear()
    .domain([low, Math.max(high, low + 1)])
    .range([NAMES + 60, width - 90]);
  const row = Math.min(64, (height - HEAD - FOOT) / servers.length);
  const bottom = HEAD + row * servers.length;
  return (
    <>
      {agreement && <Shared agreement={agreement} x={x} bottom={bottom} />}
      <line className={marks.truth} x1={x(truth)} x2={x(truth)} y1={HEAD - 8} y2={bottom} />
      <Reading x={x(truth)} y={HEAD - 16} anchor="middle" halo>
        true time
      </Reading>
      {servers.map((server, place) => {
        const y = HEAD + row * (place + 0.5);
        const exchange = exchanges.find((one) => one.server === server);
        return (
          <g key={server}>
            <Name x={14} y={y + 5}>
              {server}
            </Name>
            <line className={marks.rule} x1={NAMES} x2={width - 10} y1={y} y2={y} />
            {exchange && (
              <Answer exchange={exchange} outvoted={agreement?.left.includes(server) ?? false} {...{ x, y }} />
            )}
          </g>
        );
      })}
      <Label x={width / 2} y={bottom + 28} anchor="middle" ink="accent">
        {agreement === null
          ? `${client} has ${exchanges.length} of ${servers.length} answers`
          : agreement === undefined
            ? `No majority agrees: ${client} leaves its clock alone`
            : `${agreement.agreeing.length} of ${servers.length} agree: ${client} corrects its clock by ${signed(agreement.by)}`}
      </Label>
    </>
  );
}

type Scale = (offset: number) => number;

/** Narrower it cannot be seen, px. */
const LEAST = 14;

function Shared({ agreement: { by, half }, x, bottom }: { agreement: Agreement; x: Scale; bottom: number }) {
  const width = Math.max(LEAST + 8, x(by + half) - x(by - half));
  return (
    <rect className={marks.room} x={x(by) - width / 2} width={width} y={HEAD - 8} height={bottom - HEAD + 8} rx={4} />
  );
}

interface AnswerProps {
  readonly exchange: Exchange;
  readonly outvoted: boolean;
  readonly x: Scale;
  readonly y: number;
}

function Answer({ exchange, outvoted, x, y }: AnswerProps) {
  const { low, high } = intervalOf(exchange);
  const width = Math.max(LEAST, x(high) - x(low));
  const middle = (x(low) + x(high)) / 2;
  return (
    <>
      <rect
        className={outvoted ? marks.fault : marks.belief}
        x={middle - width / 2}
        width={width}
        y={y - 10}
        height={20}
        rx={5}
      />
      <Reading x={middle} y={y - 15} anchor="middle" ink={outvoted ? 'fault' : 'plain'} halo>
        {outvoted ? '✗ ' : ''}
        {signed(exchange.offset)} ±{amount((high - low) / 2)}
      </Reading>
    </>
  );
}
