/**
 * The code shared by Lamport clocks and vector clocks: processes that take local steps and send messages, and count
 * each event with a logical clock. A protocol adds the clock's rules, its claims and its texts.
 */

import * as strings from '#strings/common-logical-clocks.ts';
import * as why from '#strings/why.ts';
import type {
  ClockKind,
  ClockValue,
  EventsOf,
  Kind,
  Micros,
  OptionsOf,
  ProcessId,
  ProcessInput,
  Prompt,
  ProtocolDefinition,
  ProtocolSpec,
  Range,
  Reaction,
  SendEffect,
  StampDetail,
} from '../toolkit.ts';
import {
  clockText,
  defineOptions,
  defineProtocol,
  drawWithin,
  fail,
  formatMicros,
  kind,
  MS,
  message,
  ok,
  readDuration,
  reducer,
  sendWithDelay,
  startTimer,
  step,
  strokeWords,
  vocabularyOf,
} from '../toolkit.ts';
import { recentStamps } from './stamped-events.ts';
import { measures, work } from './stamped-story.ts';

/** The rules of a logical clock. */
export interface ClockRules<Value extends ClockValue> {
  readonly kind: ClockKind;
  /** Before the first event. */
  readonly zero: (processes: readonly ProcessId[]) => Value;
  readonly onLocal: (state: Talker<Value>) => Value;
  readonly onSend: (state: Talker<Value>) => Value;
  /** The timestamp to put in the message. `state` already includes the send event. */
  readonly sentStamp: (state: Talker<Value>, facts: { readonly before: Value }) => Value;
  readonly onReceive: (state: Talker<Value>, facts: { readonly received: Value }) => Value;
  /** The clock value that survives a crash. */
  readonly storedClock: (state: Talker<Value>) => Value;
  /** How a scenario's `initial` line sets a process's first clock value. */
  readonly firstValue: Pick<Kind, 'initial' | 'initialHelp' | 'initialOf'>;
}

export interface Talker<Value extends ClockValue>
  extends Pick<TalkerInput, 'id' | 'processes' | 'seed' | 'incarnation' | 'rules'> {
  /** Local µs from one random event to the next. */
  readonly interval: Range;
  /** The current clock value: the timestamp of the last event. */
  readonly counter: Value;
  /** The number of random events since the last start. It is part of the address of each random draw. */
  readonly drawn: number;
}

const options = defineOptions({
  chatter: {
    title: 'Random events',
    hint: 'Processes do local steps and send messages at random. Without it they do only what you press.',
    fallback: true,
    perProcess: true,
  },
  pace: {
    title: 'Interval',
    hint: 'How long a process waits between two random events.',
    fallback: [60 * MS, 240 * MS],
    min: 10 * MS,
    perProcess: true,
    needs: { option: 'chatter', values: [true] },
  },
});

/** A local step, and a message to each other process. */
function prompts(process: ProcessId, processes: readonly ProcessId[]): readonly Prompt[] {
  const peers = processes.filter((to) => to !== process);
  // The network defines no delay from a process to itself, so use 0.
  const toItself = { ...castPrompt(process), delay: 0, event: { type: 'tell', to: process, delay: 0 } };
  return [
    { name: 'local', title: strings.localStep, event: { type: 'local' }, unlisted: toItself },
    ...peers.map((to) => ({ ...sendPrompt(to), unlisted: castPrompt(to) })),
  ];
}

/** `castS2` is one arrow of a broadcast: those of one process at one instant share a send event. */
function castPrompt(to: ProcessId): Prompt {
  return { ...sendPrompt(to), name: `cast${to}`, joins: true };
}

/** An hour, which keeps the time of arrival an exact integer. */
const MAX_DELAY = 3_600_000 * MS;

/** `toS2` takes as long as the network decides, and `toS2:250ms` exactly that long. */
function sendPrompt(to: ProcessId): Prompt {
  const event = { type: 'tell', to };
  const parse = (value: string) => {
    const read = readDuration(value);
    if (!read.ok || read.value < 0 || read.value > MAX_DELAY) return fail('the delay must be a time from 0s to 60min');
    const delay = read.value;
    return ok({ title: strings.sendWithDelay(to, formatMicros(delay)), delay, event: { ...event, delay } });
  };
  return { name: `to${to}`, title: strings.sendTo(to), to, event, takes: { example: '250ms', parse } };
}

/** Processes are named by letters, so that names are not confused with counter values. */
const NAMES = {
  S: 'Process',
  ...Object.fromEntries([...'ABCDEFGHI'].map((letter, index) => [`S${index + 1}`, `Process ${letter}`])),
};

type Words = Pick<
  ProtocolSpec,
  | 'id'
  | 'title'
  | 'source'
  | 'summary'
  | 'figures'
  | 'listing'
  | 'flaws'
  | 'controls'
  | 'runs'
  | 'rooms'
  | 'tell'
  | 'outcome'
>;
type ClaimsAndChecks = Pick<ProtocolSpec, 'always' | 'sometimes' | 'checkScenario' | 'initialKinds' | 'tolerance'>;

export function logicalClockProtocol<Value extends ClockValue>(
  clock: ClockRules<Value>,
  spec: Words & ClaimsAndChecks,
): ProtocolDefinition {
  const messages = {
    Message: message<{ readonly stamp: Value }>({ tone: 'following', caption: ({ stamp }) => clockText(stamp) }),
  };
  const steps = {
    stamp: (who: ProcessId, { value, of, to, from }: StampDetail<Value>) => {
      const stamp = clockText(value);
      if (of === 'local') return strings.countsLocal(who, stamp);
      return of === 'send' ? strings.countsSend(who, stamp, to ?? '') : strings.countsReceive(who, stamp, from ?? '');
    },
  };
  const { send, payloadAt } = vocabularyOf(messages, {});
  return defineProtocol({
    ...spec,
    outcome: (world, run) =>
      run.scenario.faults.length === 0 && recentStamps(run.trace).length === 0
        ? { result: 'fine', text: strings.noEvents }
        : spec.outcome?.(world, run),
    processes: { usual: 3, min: 2 },
    names: NAMES,
    kinds: {
      process: kind({
        machine: talker(clock, send),
        timers: ['pace'],
        durable: (state) => ({ counter: clock.storedClock(state) }),
        ...clock.firstValue,
        role: () => 'process',
        badge: ({ counter }) => clockText(counter),
        facts: [
          (state) => {
            const { counter } = state;
            const stable = String(clock.storedClock(state)) === String(counter);
            return [
              {
                name: typeof counter === 'number' ? strings.counter : strings.vector,
                value: clockText(counter),
                stable,
              },
            ];
          },
        ],
      }),
    },
    messages,
    steps,
    options,
    prompts,
    roles: { process: { title: 'ready', tone: 'following' } },
    sceneCaption: (sent, run) =>
      strokeWords(run, sent) ?? strings.carries(clockText(payloadAt('Message', run.trace, sent)?.stamp ?? 0)),
    logicalClock: clock.kind,
    work,
    tolerance: {
      ...spec.tolerance,
      needs: ({ scenario }) => [{ among: scenario.processes, count: 1, noun: why.processes, rule: why.countsAlone }],
    },
    measures,
  });
}

type Messages<Value extends ClockValue> = { readonly Message: ReturnType<typeof message<{ readonly stamp: Value }>> };
type TalkerEvent<Value extends ClockValue> =
  | { readonly type: 'pace' | 'local' }
  | { readonly type: 'tell'; readonly to: ProcessId; readonly delay?: Micros }
  | EventsOf<Messages<Value>>;

function talker<Value extends ClockValue>(clock: ClockRules<Value>, send: SendEffect<Messages<Value>>) {
  type State = Talker<Value>;
  type Next = Reaction<State>;

  const stamp = (state: State, detail: StampDetail<Value>): Next => [
    { ...state, counter: detail.value },
    [step('stamp', { ...detail })],
  ];
  const local = (state: State): Next =>
    stamp(state, { value: clock.onLocal(state), of: 'local', before: state.counter });
  const tell = (state: State, to: ProcessId, delay?: Micros): Next => {
    const before = state.counter;
    const [next, effects] = stamp(state, { value: clock.onSend(state), of: 'send', to, before });
    const payload = { stamp: clock.sentStamp(next, { before }) };
    const sent = delay === undefined ? send(to, 'Message', payload) : sendWithDelay(to, 'Message', payload, delay);
    return [next, [...effects, sent]];
  };
  /** Sends to a random other process with probability 2/3. Otherwise takes a local step. */
  const atRandom = (state: State): Next => {
    const { seed, id, incarnation, drawn, processes } = state;
    const address = `${id}/${incarnation}/talk/${drawn}`;
    const next = { ...state, drawn: drawn + 1 };
    const peers = processes.filter((peer) => peer !== id);
    const to = peers[drawWithin(seed, `${address}/to`, [0, peers.length - 1])];
    const [after, effects] =
      to === undefined || drawWithin(seed, `${address}/what`, [0, 2]) === 0 ? local(next) : tell(next, to);
    return [after, [...effects, wait(after)]];
  };
  const wait = ({ seed, id, incarnation, drawn, interval }: State) =>
    startTimer('pace', drawWithin(seed, `${id}/${incarnation}/pace/${drawn}`, interval));

  return reducer<State, TalkerEvent<Value>>({
    id: clock.kind,
    create: ({ id, processes, seed, incarnation, options, rules }: TalkerInput) => {
      const counter = clock.zero(processes);
      return { id, processes, seed, incarnation, interval: options.pace, rules, counter, drawn: 0 };
    },
    start: (state, { options }) => [state, options.chatter ? [wait(state)] : []],
    on: {
      pace: atRandom,
      local,
      tell: (state, { to, delay }) => tell(state, to, delay),
      Message: (state, { from, payload: { stamp: received } }) => {
        const value = clock.onReceive(state, { received });
        return stamp(state, { value, of: 'receive', from, before: state.counter, received });
      },
    },
  });
}

type TalkerInput = ProcessInput<OptionsOf<typeof options>>;
