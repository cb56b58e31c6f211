/** A tape as an ordinary scenario and protocol. The state of a process is its position on the tape. */

import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { PROGRAM_PROTOCOL } from '../../core/scenario/text/code.ts';
import { startTimer } from '../../core/sim/define/effects.ts';
import type { Finding, LiveWorld, Monitor } from '../../core/sim/protocol/claims.ts';
import type { MessageKind } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import type { Effect, ProcessInput, Reaction, Reducer, WithReading } from '../../core/sim/statechart/machine.ts';
import { resultOf, type TestResult } from './result.ts';
import { effectOf, runtimeOf, scenarioOf, typeOf } from './runtime.ts';
import { isClient } from './settings.ts';
import type { Tape, Turn } from './tape.ts';
import type { Judgement } from './workloads/workload.ts';

const SOURCE = 'Maelstrom';
/** More would not fit a legend. */
const MAX_MESSAGE_KINDS = 64;

const CLAIMS = {
  workload: 'The answers are correct for the workload.',
  successes: 'Every kind of operation succeeds often enough to be judged.',
  availability: 'Enough operations succeed.',
} as const;

const NOT_YET: Finding = { holds: null, events: [], message: 'The history is checked at the end of the run.' };
const OFF_TAPE: Finding = { holds: null, events: [], message: 'Undecided: this run is not the one on the tape.' };

export interface Replay {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly result: TestResult;
}

export interface Position {
  readonly id: string;
  /** The number of its turns that the process has taken. */
  readonly taken: number;
  readonly received: number;
}

type TurnsByProcess = ReadonlyMap<string, readonly Turn[]>;

/** Pass `result` if it is known, because judging can take seconds. */
export function replayOf(tape: Tape, result: TestResult = resultOf(tape)): Replay {
  const scenario = scenarioOf(tape);
  const { processes, clients } = scenario;
  const turns = new Map<string, Turn[]>([...processes, ...clients].map((id) => [id, []]));
  for (const turn of tape.turns) turns.get(turn[1])?.push(turn);
  const protocol: ProtocolDefinition = {
    ...runtimeOf(tape, playerOf(turns)),
    readsClock: true,
    monitors: result.judgement.checks.map((check) => monitorOf(check, turns)),
    id: PROGRAM_PROTOCOL,
    title: tape.program,
    source: SOURCE,
    summary: 'A recorded test of a program.',
    defaults: { processes: processes.length, clients: clients.length },
    limits: { processes: [processes.length, processes.length] },
    operations: [],
    timers: [],
    behaviours: [],
    flaws: [],
    gallery: [],
    roles: ['node', 'service', 'client'].map((id) => ({ id, title: id, tone: 'neutral' })),
    messages: messageKindsOf(tape),
    caption: (type) => type,
    sentence: () => undefined,
    describe: ({ context }) => {
      const { id, received }: Position = context;
      const role = isClient(id) ? 'client' : tape.services.includes(id) ? 'service' : 'node';
      return { role, facts: [{ name: 'received', value: String(received) }] };
    },
  };
  return { scenario, protocol, result };
}

function playerOf(turns: TurnsByProcess): Reducer<Position, { type: string; from?: string } & WithReading> {
  /** The time and the actions of the next turn, if it needs no further message and has this trigger. */
  const nextTurn = ({ id, taken, received }: Position, trigger: Turn[3]) => {
    const turn = turns.get(id)?.[taken];
    return turn?.[2] === received && turn[3] === trigger ? { at: turn[0], actions: turn[4] } : undefined;
  };
  const wait = (position: Position, now: TrueTime, effects: readonly Effect[]): Reaction<Position> => {
    const at = nextTurn(position, 'wake')?.at ?? now;
    return [position, at > now ? [...effects, startTimer('wake', at - now)] : effects];
  };
  return {
    id: PROGRAM_PROTOCOL,
    start: ({ id, stable, reading }: ProcessInput<ProcessInput['options'], Position>) =>
      wait(stable ?? { id, taken: 0, received: 0 }, reading.monotonic, []),
    on: {},
    otherwise: (before, { from, reading: { monotonic: now } }) => {
      const position = from === undefined ? before : { ...before, received: before.received + 1 };
      const turn = nextTurn(position, from === undefined ? 'wake' : 'message');
      if (turn?.at !== now) return wait(position, now, []);
      return wait({ ...position, taken: position.taken + 1 }, now, turn.actions.map(effectOf));
    },
  };
}

/** Its memory has the events of the operations that show the violation, and is undefined before the first step. */
function monitorOf(
  { name, verdict, message, operations }: Judgement['checks'][number],
  turns: TurnsByProcess,
): Monitor<readonly EventId[] | undefined> {
  const shown = new Set(operations);
  return {
    id: name,
    claim: CLAIMS[name],
    type: 'safety',
    source: SOURCE,
    on: shown.size === 0 ? [] : ['invoke', 'respond'],
    start: undefined,
    observe: (events, _, event) => [
      'operation' in event && shown.has(event.operation) ? [...(events ?? []), event.id] : events,
      undefined,
    ],
    afterStep: (events) => (events === undefined ? [[], NOT_YET] : [events, undefined]),
    conclude: (events, world) =>
      isPlayedOut(turns, world)
        ? { holds: verdict === 'undecided' ? null : verdict === 'holds', events: events ?? [], message }
        : OFF_TAPE,
  };
}

function isPlayedOut(turns: TurnsByProcess, world: LiveWorld): boolean {
  return [...turns].every(([id, { length }]) => world.snapshotOf(id).context.taken === length);
}

function messageKindsOf({ turns }: Tape): readonly MessageKind[] {
  const types = new Set<string>();
  for (const turn of turns)
    for (const action of turn[4])
      if (action[0] === 'send' && types.size < MAX_MESSAGE_KINDS) types.add(typeOf(action[2]));
  return [...types].map((type) => ({
    type,
    title: type,
    direction: /_ok$|^error$/.test(type) ? 'reply' : 'request',
    tone: 'neutral',
  }));
}
