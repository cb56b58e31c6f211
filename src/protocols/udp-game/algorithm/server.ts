/** The server: it alone moves the game, tick by tick, and sends every player the whole of it each time. */
import { own, type ProcessId, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type GameEvent, type Input, isPlayer, type Of, type Snapshot, send, step } from './messages.ts';
import type { GameInput } from './options.ts';

export const SOURCE = 'Vitillo 2022, §2.5 (custom protocols)';

/** How far a player gets in 50 ms, and where the line ends. */
const STRIDE = 4;
const STRIDE_TIME = 50_000;
export const LENGTH = 100;

/** `number` and `places` are on disk, so that no number is used twice and the game goes on. */
export interface Server extends Snapshot, Pick<GameInput, 'rules'> {
  readonly tick: number;
  /** By player: its newest input. */
  readonly inputs: Readonly<Record<ProcessId, Input>>;
}

export const server = reducer<Server, GameEvent>({
  id: 'server',
  create: ({ processes, options, rules }: GameInput) => {
    const places = Object.fromEntries(processes.filter(isPlayer).map((player) => [player, LENGTH / 2]));
    return { tick: options.tick, rules, inputs: {}, number: 0, places };
  },
  start: (state) => [state, [startTimer('tick', state.tick)]],
  on: { tick: move, Input: steer },
});

const rule = rulesOver(({ rules }: Server) => rules, {
  input: ['number', 'the number of the arriving input'],
  newest: ['number', 'the number of the player’s input in use'],
});

export const keepsNumber = rule('keeps-number', {
  says: 'The number of the last snapshot stays on disk.',
  source: 'Lightcone',
  is: 'true',
});

export const inputCounts = rule('input-counts', {
  says: 'The input is newer than the one in use.',
  source: 'Lightcone',
  facts: ['input', 'newest'],
  is: 'input > newest',
});

function steer(state: Server, { from, payload }: Of<'Input'>): Reaction<Server> {
  const isNews = inputCounts(state, { input: payload.number, newest: own(state.inputs, from)?.number ?? 0 });
  return [isNews ? { ...state, inputs: { ...state.inputs, [from]: payload } } : state, []];
}

function move(state: Server): Reaction<Server> {
  const stride = Math.max(1, Math.round((STRIDE * state.tick) / STRIDE_TIME));
  const places = Object.fromEntries(
    Object.entries(state.places).map(([player, place]) => {
      const heading = own(state.inputs, player)?.heading ?? 0;
      return [player, Math.min(LENGTH, Math.max(0, place + stride * heading))];
    }),
  );
  const snapshot = { number: state.number + 1, places };
  return [
    { ...state, ...snapshot },
    [
      step('tick', snapshot),
      ...Object.keys(places).map((to) => send(to, 'Snapshot', snapshot)),
      startTimer('tick', state.tick),
    ],
  ];
}
