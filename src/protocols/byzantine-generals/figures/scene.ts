/** The commander above the lieutenants: what each was told and decides. Only we see who is a traitor. */
import type { Card, Cell, ProcessId, Row, RunSoFar, Scene, World } from '../../toolkit.ts';
import { cardsOf, own, stateOf, statesIn } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import { keyOf, type Value } from '../algorithm/messages.ts';
import { commands, type General, obeysOrder, votesOn } from '../algorithm/state.ts';
import { type Passed, reportsOf } from '../story/reports.ts';

const COLORS = { attack: 'teal', retreat: 'purple' } as const;

export function scene(world: World, { scenario, trace }: RunSoFar): Scene {
  const { processes } = scenario;
  const traitors = traitorsIn(scenario, world.at);
  const reports = [...reportsOf(trace, trace.length).values()];
  const loyal = statesIn(general, world).filter(({ id }) => !traitors.has(id));
  return {
    layout: processes.length > 3 ? 'ring' : { rows: [processes.slice(0, 1), processes.slice(1)] },
    cards: cardsOf(world, ({ snapshot }) => {
      const state = stateOf(general, snapshot);
      if (state === undefined) return {};
      if (traitors.has(state.id)) return traitorCard(state, reports);
      const rows = commands(state) ? [{ label: 'orders', cells: cellsOf([state.order]) }] : heardRows(state, reports);
      const isAlone = attacksAlone(state, loyal);
      return {
        role: 'loyal',
        tone: isAlone ? 'seeking' : 'following',
        rows: [...rows, { label: 'decides', cells: cellsOf([state.decision], 'solid') }],
        note: noteOf(state, isAlone, reports),
      };
    }),
  };
}

function traitorCard(state: General, reports: readonly Passed[]): Card {
  const said = reports.filter(({ from, path }) => from === state.id && path.length <= 2).map(({ value }) => value);
  const cells = cellsOf([...new Set(said)]);
  return {
    role: 'traitor',
    tone: 'fault',
    rows: commands(state)
      ? [{ label: 'orders', cells }]
      : [...heardRows(state, reports).slice(0, 1), { label: 'passes on', cells }],
  };
}

/** What came from the commander, and what the other lieutenants say came from it. Late and forged reports are struck. */
function heardRows({ id, processes }: General, reports: readonly Passed[]): readonly Row[] {
  const [commander, ...lieutenants] = processes;
  const others = lieutenants.filter((other) => other !== id);
  const heard = (length: number) =>
    reports
      .filter(({ to, path, heard }) => to === id && path.length === length && heard >= 0)
      .flatMap(({ value, outcome }) => cellsOf([value], outcome === 'heard' ? undefined : 'struck'));
  return [
    { label: `from ${commander}`, cells: heard(1) },
    { label: others.length === 1 ? `from ${others[0]}` : 'from others', cells: heard(2) },
  ];
}

function cellsOf(values: readonly (Value | undefined)[], style?: Cell['style']): readonly Cell[] {
  return values.flatMap((text) => (text === undefined ? [] : [{ text, color: COLORS[text], style }]));
}

/** One of three generals whose two witnesses contradict each other (figures 1 and 2 of the paper). */
function isTorn(state: General): boolean {
  const [commander = ''] = state.processes;
  if (state.signed || state.processes.length !== 3 || commands(state)) return false;
  const [order, report] = [own(state.heard, commander), own(state.heard, keyOf([commander, witnessOf(state)]))];
  return order !== undefined && report !== undefined && order !== report;
}

function witnessOf({ id, processes }: General): ProcessId {
  return processes.slice(1).find((other) => other !== id) ?? '';
}

function attacksAlone(state: General, loyal: readonly General[]): boolean {
  const others = loyal.filter((one) => one !== state);
  return state.decision === 'attack' && others.length > 0 && others.every(({ decision }) => decision === 'retreat');
}

function noteOf(state: General, isAlone: boolean, reports: readonly Passed[]): string | undefined {
  const { id, signed, orders, decision, processes } = state;
  if (isAlone) return 'attacks alone: the loyal generals disagree';
  if (isTorn(state) && decision === undefined) return 'cannot tell who lies';
  if (orders.length > 1 && obeysOrder(state)) return 'two different orders';
  if (orders.length > 1) return 'two different orders: retreats by default';
  if (reports.some(({ to, outcome }) => to === id && outcome === 'rejected')) return 'rejects a forged order';
  if (signed || decision === undefined || commands(state)) return undefined;
  const votes = votesOn(state, processes.slice(0, 1), state.round - 1);
  const agreeing = votes.filter((vote) => vote === decision).length;
  if (votes.length === 1) return undefined;
  if (agreeing * 2 > votes.length) return `majority: ${agreeing} of ${votes.length}`;
  return isTorn(state) ? `cannot tell who lies: a tie means ${decision}` : `no majority: ${decision}s`;
}
