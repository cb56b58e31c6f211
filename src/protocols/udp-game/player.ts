/** A player: it shows the newest snapshot it has, and tells the server where to go. A snapshot that comes late is of no use. */
import { own } from '../../base/own.ts';
import { draw, type Outcome, type ProcessId, reducer, startTimer } from '../../sim/define.ts';
import { type GameEvent, isPlayer, type Of, type Snapshot, send, step } from './messages.ts';
import type { GameInput } from './options.ts';
import { LENGTH } from './server.ts';

/** This near to an end of the line a player turns round; elsewhere it does so once in so many inputs. */
const EDGE = 20;
const TURNS = 1 / 12;

export interface Player {
  readonly id: ProcessId;
  readonly server: ProcessId;
  readonly seed: number;
  /** Time between two inputs, local µs. */
  readonly interval: number;
  readonly incarnation: number;
  /** Inputs sent; survives a crash, since the server keeps the newest. */
  readonly inputs: number;
  readonly heading: number;
  /** Number of the snapshot on the screen; 0: none yet. */
  readonly shown: number;
  readonly places: Snapshot['places'];
  readonly arrived: number;
  readonly late: number;
  readonly showsAll: boolean;
  readonly waitsForEach: boolean;
}

export const player = reducer<Player, GameEvent>({
  id: 'player',
  create: ({ id, processes, seed, options, flaws, incarnation }: GameInput) => ({
    id,
    server: processes.find((process) => !isPlayer(process)) ?? '',
    seed,
    interval: options.inputs,
    incarnation,
    inputs: 0,
    heading: draw(seed, `${id}/heading/${incarnation}`) < 0.5 ? -1 : 1,
    shown: 0,
    places: {},
    arrived: 0,
    late: 0,
    showsAll: flaws.includes('show-what-arrives'),
    waitsForEach: flaws.includes('wait-for-each'),
  }),
  start: (state) => [state, [startTimer('inputs', state.interval)]],
  on: { inputs: steer, Snapshot: show },
});

function steer(state: Player): Outcome<Player> {
  const { id, seed, incarnation, server, interval } = state;
  const number = state.inputs + 1;
  const place = own(state.places, id) ?? LENGTH / 2;
  const turns = draw(seed, `${id}/turn/${incarnation}/${number}`) < TURNS;
  const heading = place < EDGE ? 1 : place > LENGTH - EDGE ? -1 : turns ? -state.heading : state.heading;
  return [
    { ...state, inputs: number, heading },
    [send(server, 'Input', { number, heading }), startTimer('inputs', interval)],
  ];
}

/** Only what is newer than the picture on the screen may replace it. */
function show(before: Player, { payload: { number, places } }: Of<'Snapshot'>): Outcome<Player> {
  const { shown, showsAll, waitsForEach } = before;
  const state = { ...before, arrived: before.arrived + 1 };
  const isNews = waitsForEach && shown > 0 ? number === shown + 1 : number > shown;
  if (!isNews && !showsAll) return [{ ...state, late: state.late + 1 }, [step('late', { number, shown })]];
  const missed = shown === 0 ? 0 : Math.max(0, number - shown - 1);
  return [{ ...state, shown: number, places }, [step('show', { number, missed })]];
}
