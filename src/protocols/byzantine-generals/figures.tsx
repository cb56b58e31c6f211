/** Who told whom what: a row for each listener, a column for each speaker. What a traitor says is coloured for us alone. */

import { useMemo } from 'react';
import { listOf } from '../../base/words.ts';
import { type ProcessId, type Scenario, stateOf } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { type FigureProps, type Figures, Label, Name, Panel, Reading } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { Flag } from './flag.tsx';
import { general } from './machine.ts';
import type { Value } from './messages.ts';
import { type Place, placeAll } from './place.ts';
import { Report } from './report.tsx';
import { reportKey, reportsOf } from './reports.ts';
import type { General } from './state.ts';
import { treeOf } from './tree.ts';

export function Orders({ world, trace, scenario }: FigureProps) {
  const told = useMemo(() => [...reportsOf(trace, world.events).values()], [trace, world.events]);
  const latest = Math.max(...told.map(({ heard }) => heard));
  const generals = world.processes.flatMap(({ snapshot }) => stateOf(general, snapshot) ?? []);
  const traitors = traitorsIn(scenario, world.at);
  const isDeep = generals.some(({ depth }) => depth > 1);
  return (
    <Panel
      label={inWords(generals, traitors)}
      least={28 * generals.length + 8}
      usual={{ width: 730, height: 96 * generals.length }}
    >
      {({ width, height }) => {
        const place = placeAll(generals.length, width, height, isDeep);
        return (
          <>
            {generals.map(({ id }, index) => (
              <Speaker key={id} id={id} index={index} place={place} isTraitor={traitors.has(id)} />
            ))}
            {generals.map((one, index) => (
              <Listener key={one.id} one={one} index={index} place={place} isTraitor={traitors.has(one.id)} />
            ))}
            <Flag
              value={generals[0]?.order ?? 'attack'}
              x={place.cell(0, 0).x}
              y={place.cell(0, 0).y + (place.isRoomy ? 10 : 0)}
              size={place.flag * 1.15}
            />
            {told.map((one) => (
              <Report
                key={reportKey(one.path, one.to)}
                one={one}
                isLatest={one.heard === latest && latest >= 0}
                world={world}
                generals={generals}
                place={place}
              />
            ))}
            <Agreement loyal={generals.map((one) => (traitors.has(one.id) ? undefined : one.decision))} place={place} />
          </>
        );
      }}
    </Panel>
  );
}

function traitorsIn({ faults }: Scenario, at: number): ReadonlySet<ProcessId> {
  return new Set(faults.flatMap((fault) => (fault.kind === 'corrupt' && fault.at <= at ? [fault.process] : [])));
}

interface PersonProps {
  readonly index: number;
  readonly place: Place;
  readonly isTraitor: boolean;
}

function Speaker({ id, index, place, isTraitor }: PersonProps & { readonly id: ProcessId }) {
  const { x, y } = place.cell(index, 0);
  const { column, bottom, row } = place;
  const says = isTraitor ? 'lies' : index === 0 ? 'orders' : 'says';
  return (
    <>
      {isTraitor && (
        <rect x={x - column / 2 + 3} y={4} width={column - 6} height={bottom - 4} rx={9} className={styles.traitor} />
      )}
      {(index > 0 || place.isRoomy) && (
        <Name
          x={x}
          y={y + (place.isRoomy ? 20 - row / 2 : row / 2 - 8)}
          ink={isTraitor ? 'fault' : 'plain'}
          anchor="middle"
        >
          {column > 78 ? `${id} ${says}` : id}
        </Name>
      )}
    </>
  );
}

function Listener({ one, index, place, isTraitor }: PersonProps & { readonly one: General }) {
  const { y } = place.cell(0, index);
  const { right, width, wide, flag } = place;
  const { decision, id } = one;
  const middle = right + (wide ? (width > 720 ? 118 : 84) : 30);
  return (
    <g>
      {index > 0 && <line x1={8} x2={width - 8} y1={y - place.row / 2} y2={y - place.row / 2} className={marks.rule} />}
      <Name x={12} y={y + 6} ink={isTraitor ? 'fault' : 'plain'}>
        {id}
      </Name>
      {decision !== undefined && (
        <g className={isTraitor ? styles.out : undefined}>
          {wide && index > 0 && (
            <Reading x={middle - 58} y={y + 7} size={19} anchor="middle">
              {tallyOf(one)}
            </Reading>
          )}
          <Flag value={decision} x={middle} y={y} size={flag * 1.1} />
          {wide && (
            <Name x={middle + 24} y={y + 6}>
              {decision}s
            </Name>
          )}
        </g>
      )}
    </g>
  );
}

function tallyOf(state: General): string {
  if (state.signed) return `${state.orders.length}`;
  const { votes } = treeOf(state, state.processes.slice(0, 1));
  const attacks = votes.filter((vote) => vote === 'attack').length;
  return `${attacks} : ${votes.length - attacks}`;
}

interface AgreementProps {
  /** By general; undefined: it is a traitor, or has not decided. */
  readonly loyal: readonly (Value | undefined)[];
  readonly place: Place;
}

/** A bracket over the decisions of the loyal generals: the same, or not. */
function Agreement({ loyal, place }: AgreementProps) {
  const rows = loyal.flatMap((decision, index) => (decision === undefined ? [] : [index]));
  const [first, last] = [rows[0], rows.at(-1)];
  if (first === undefined || last === undefined || first === last) return null;
  const agree = new Set(loyal.filter((decision) => decision !== undefined)).size === 1;
  const [top, bottom] = [place.cell(0, first).y, place.cell(0, last).y];
  const x = place.width - (place.wide ? 26 : 22);
  return (
    <g>
      <path d={`M${x - 14},${top}h8V${bottom}h-8`} className={agree ? styles.agree : styles.differ} />
      <Label x={x + 7} y={(top + bottom) / 2 + 9} size={26} ink={agree ? 'good' : 'fault'} anchor="middle">
        {agree ? '=' : '≠'}
      </Label>
    </g>
  );
}

function inWords(generals: readonly General[], traitors: ReadonlySet<ProcessId>): string {
  const [commander] = generals;
  const liars = listOf([...traitors]);
  const decided = generals.flatMap(({ id, decision }) =>
    decision === undefined || traitors.has(id) ? [] : [`${id} ${decision}s`],
  );
  const order = `${commander?.id} orders to ${commander?.order}.`;
  return `${order} ${liars === '' ? 'Nobody lies' : `${liars} lies`}. ${decided.length === 0 ? 'Nobody has decided yet' : listOf(decided)}.`;
}

export const figures: Figures = { orders: Orders };
