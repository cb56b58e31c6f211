/**
 * The kernel interface. The kernel carries the messages and applies the faults, and the recorder writes down what
 * each process does. Timers stay outside the kernel, so one that leads to nothing leaves nothing on the tape.
 */
import { assert } from '../../../core/base/assert.ts';
import type { Json, TrueTime } from '../../../core/model/scenario.ts';
import { send } from '../../../core/sim/define/effects.ts';
import { ForwardRun } from '../../../core/sim/engine/forward-run.ts';
import { MAX_EVENTS, MAX_WAITING } from '../../../core/sim/engine/limits.ts';
import { TimerQueue } from '../../../core/sim/engine/timer-queue.ts';
import type { Effect, Reducer } from '../../../core/sim/statechart/machine.ts';
import { MAX_DURATION, MAX_KEPT_CHARACTERS, MAX_WAKE_UPS, WHOLE_BODY_CHARACTERS } from '../limits.ts';
import type { Complaint } from '../mistake.ts';
import { effectOf, runtimeOf, type Setup, scenarioOf, typeOf } from '../runtime.ts';
import { isClient } from '../settings.ts';
import type { Action, Turn } from '../tape.ts';
import type { Message } from './message.ts';
import { SharedLists } from './shared-lists.ts';

/** A message of up to this many characters is never abridged. */
const SHORT_MESSAGE = 200;

export type End =
  | { readonly kind: 'finished' }
  | { readonly kind: 'stopped'; readonly why: string }
  | { readonly kind: 'mistake'; readonly node: string; readonly complaint: Complaint };

interface Listener {
  onSend(message: Message): void;
  onReceive(message: Message, sender: string): void;
  onFault(): void;
}

interface Timer {
  readonly id: string;
  readonly dueAt: TrueTime;
  readonly sequence: number;
  readonly fire: () => void;
}

export class Recorder {
  readonly kernel: ForwardRun;
  readonly turns: Turn[] = [];
  now: TrueTime = 0;
  end: End | undefined;
  private readonly listener: Listener;
  private readonly timers = new TimerQueue<Timer>();
  private readonly lists = new SharedLists();
  private readonly received = new Map<string, number>();
  private readonly counts = { timers: 0, wakeUps: 0, messages: 0 };
  /** `unchecked` were sent since the messages in flight were last measured. */
  private readonly characters = { kept: 0, long: 0, unchecked: 0 };
  private turn: { readonly process: string; readonly actions: Action[]; readonly effects: Effect[] } | undefined;

  constructor(setup: Setup, listener: Listener) {
    this.listener = listener;
    const machine: Reducer<null, { type: string; from: string; payload: Message }> = {
      id: 'live',
      start: () => [null, []],
      on: { message: (_, { from, payload }) => [null, this.receive(payload, from)] },
    };
    this.kernel = new ForwardRun(scenarioOf(setup), runtimeOf(setup, machine));
  }

  /** Takes every step up to `until`. Returns the time of the next one, or undefined if the run is over. */
  advance(until: TrueTime): TrueTime | undefined {
    while (this.end === undefined) {
      const timer = this.timers.first;
      // A timer waits for a microsecond in which the kernel has nothing else to do.
      const timerAt = Math.max(timer?.dueAt ?? Number.POSITIVE_INFINITY, this.now, this.kernel.now + 1);
      const kernelAt = this.kernel.nextAt;
      const at = Math.min(timerAt, kernelAt);
      if (at > until) return at;
      this.now = Math.min(at, MAX_DURATION);
      if (at > MAX_DURATION) this.stop(`the run took more than ${MAX_DURATION / 1_000_000} s`);
      else if (timer !== undefined && timerAt < kernelAt) this.fire(timer);
      else if (this.kernel.step()) this.listener.onFault();
      this.checkLimits();
    }
    return undefined;
  }

  /** Replaces the timer with the same id. Only one process may act when it fires. */
  setTimer(id: string, dueAt: TrueTime, fire: () => void): void {
    this.timers.set({ id, dueAt: Math.ceil(dueAt), sequence: this.counts.timers++, fire });
  }

  cancelTimer(id: string): void {
    this.timers.delete(id);
  }

  send(process: string, sent: Message): void {
    const isLongAnswer = isClient(sent.dest) && sent.line.length > SHORT_MESSAGE;
    const message = isLongAnswer ? { ...sent, body: this.lists.share(sent.body) } : sent;
    const numbered = { ...message, line: `{"id":${this.counts.messages++},${message.line.slice(1)}` };
    this.characters.unchecked += message.line.length;
    this.listener.onSend(numbered);
    this.record(process, ['send', message.dest, this.keep(process, message)], send(message.dest, 'message', numbered));
  }

  record(process: string, action: Action, effect: Effect = effectOf(action)): void {
    this.turn ??= { process, actions: [], effects: [] };
    assert(this.turn.process === process, 'one process acts in a step');
    this.turn.actions.push(action);
    this.turn.effects.push(effect);
  }

  finish(): void {
    this.end ??= { kind: 'finished' };
  }

  stop(why: string): void {
    this.end ??= { kind: 'stopped', why };
  }

  blame(node: string, complaint: Complaint): void {
    this.end ??= { kind: 'mistake', node, complaint };
  }

  /** Of the limits on the run's totals. `used` is a share. */
  nearestLimit(): { readonly name: string; readonly used: number } {
    return [
      { name: `${MAX_EVENTS} events`, used: this.kernel.events / MAX_EVENTS },
      { name: `${MAX_WAKE_UPS} timers`, used: this.counts.wakeUps / MAX_WAKE_UPS },
      { name: `${MAX_KEPT_CHARACTERS / 1_000_000} MB of messages`, used: this.characters.kept / MAX_KEPT_CHARACTERS },
    ].reduce((a, b) => (b.used > a.used ? b : a));
  }

  private receive(message: Message, sender: string): readonly Effect[] {
    this.received.set(message.dest, (this.received.get(message.dest) ?? 0) + 1);
    this.listener.onReceive(message, sender);
    return this.closeTurn('message');
  }

  private fire(timer: Timer): void {
    this.counts.wakeUps += 1;
    this.timers.delete(timer.id);
    timer.fire();
    if (this.turn !== undefined) this.kernel.act(this.turn.process, this.now, this.closeTurn('wake'));
  }

  private closeTurn(trigger: Turn[3]): readonly Effect[] {
    if (this.turn === undefined) return [];
    const { process, actions, effects } = this.turn;
    this.turn = undefined;
    // The copy has no spare capacity.
    this.turns.push([this.now, process, this.received.get(process) ?? 0, trigger, actions.slice()]);
    return effects;
  }

  /** The body for the tape. The receiver always gets the whole message. */
  private keep(sender: string, { dest, body, line }: Message): Json {
    if (line.length > SHORT_MESSAGE && !isClient(sender) && !isClient(dest)) {
      this.characters.long += line.length;
      if (this.characters.long > WHOLE_BODY_CHARACTERS) return { type: typeOf(body), $abridged: line.length };
    }
    this.characters.kept += line.length;
    return body;
  }

  private checkLimits(): void {
    const { limit } = this.kernel;
    if (limit === 'events') this.stop(`the run reached ${MAX_EVENTS} events, after ${this.counts.messages} messages`);
    if (limit === 'waiting') this.stop(`more than ${MAX_WAITING} messages were in flight at once`);
    if (this.counts.wakeUps > MAX_WAKE_UPS) this.stop(`timers fired more than ${MAX_WAKE_UPS} times`);
    if (this.characters.kept > MAX_KEPT_CHARACTERS || this.isTooMuchInFlight())
      this.stop(`the messages took more than ${MAX_KEPT_CHARACTERS / 1_000_000} MB`);
  }

  private isTooMuchInFlight(): boolean {
    if (this.characters.unchecked < MAX_KEPT_CHARACTERS / 4) return false;
    this.characters.unchecked = 0;
    const waiting = this.kernel.waiting() as readonly Message[]; // every payload comes from `send`
    return waiting.reduce((sum, { line }) => sum + line.length, 0) > MAX_KEPT_CHARACTERS;
  }
}
