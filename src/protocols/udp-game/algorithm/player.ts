/** A player: it shows the newest snapshot it has, and tells the server where to go. A snapshot that comes late is of no use. */
import { draw, own, type ProcessId, present, type Reaction, reducer, rulesOver, startTimer } from '../../toolkit.ts';
import { type GameEvent, isPlayer, type Of, type Snapshot, send, step } from './messages.ts';
import type { GameInput } from './options.ts';
import { LENGTH, SOURCE } from './server.ts';

/** This near to an end of the line a player turns round; elsewhere it does so once in so many inputs. */
const EDGE = 20;
const TURNS = 1 / 12;

export interface Player extends Pick<GameInput, 'id' | 'seed' | 'incarnation' | 'options' | 'rules'> {
  readonly server: ProcessId;
  /** Inputs sent; survives a crash, since the server keeps the newest. */
  readonly inputs: number;
  readonly heading: number;
  /** Number of the snapshot on the screen; 0: none yet. */
  readonly shown: number;
  readonly places: Snapshot['places'];
  readonly arrived: number;
  readonly late: number;
}

export const player = reducer<Player, GameEvent>({
  id: 'player',
  create: ({ id, processes, seed, options, rules, incarnation }: GameInput) => ({
    id,
    server: present(
      processes.find((process) => !isPlayer(process)),
      'server',
    ),
    seed,
    options,
    incarnation,
    inputs: 0,
    heading: draw(seed, `${id}/heading/${incarnation}`) < 0.5 ? -1 : 1,
    shown: 0,
    places: {},
    arrived: 0,
    late: 0,
    rules,
  }),
  start: (state) => [state, [startTimer('inputs', state.options.inputs)]],
  on: { inputs: steer, Snapshot: show },
});

function steer(state: Player): Reaction<Player> {
  const { id, seed, incarnation, server, options } = state;
  const number = state.inputs + 1;
  const place = own(state.places, id) ?? LENGTH / 2;
  const turns = draw(seed, `${id}/turn/${incarnation}/${number}`) < TURNS;
  const heading = place < EDGE ? 1 : place > LENGTH - EDGE ? -1 : turns ? -state.heading : state.heading;
  return [
    { ...state, inputs: number, heading },
    [send(server, 'Input', { number, heading }), startTimer('inputs', options.inputs)],
  ];
}

const rule = rulesOver(({ rules }: Player) => rules, {
  snapshot: ['number', 'the number of the arriving snapshot'],
  shown: ['number', 'the number of the snapshot on the screen', ({ shown }) => shown],
});

export const isNewer = rule('is-newer', {
  says: 'The snapshot is newer than the one on the screen.',
  source: SOURCE,
  facts: ['snapshot', 'shown'],
  is: 'snapshot > shown',
});

export const dropsOthers = rule('drops-others', { says: 'It drops any other snapshot.', source: SOURCE, is: 'true' });

function show(before: Player, { payload: { number, places } }: Of<'Snapshot'>): Reaction<Player> {
  const { shown } = before;
  const state = { ...before, arrived: before.arrived + 1 };
  if (!isNewer(state, { snapshot: number }) && dropsOthers(state))
    return [{ ...state, late: state.late + 1 }, [step('late', { number, shown })]];
  const missed = shown === 0 ? 0 : Math.max(0, number - shown - 1);
  return [{ ...state, shown: number, places }, [step('show', { number, missed })]];
}
