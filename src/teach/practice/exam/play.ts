/** A run of an exam's model, step by step. */

import type { Pieces } from '../../../core/base/pieces.ts';
import { valueOrThrow } from '../../../core/base/result.ts';
import type { ProcessId, Scenario, TrueTime } from '../../../core/model/scenario.ts';
import type { ExamAction, ExamModel, ExamStep, StateTable, TakenStep } from '../../../core/questions/exam.ts';
import { parseText } from '../../../core/scenario/text/text.ts';
import { HeldRun } from '../../../core/sim/engine/held-run.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import type { RandomSource } from '../../../core/sim/random-source.ts';

export interface Setup {
  readonly protocol: ProtocolDefinition;
  readonly model: ExamModel<unknown>;
  readonly start: Scenario;
}

export function setupOf(protocol: ProtocolDefinition, model: Setup['model'], text: string): Setup {
  return {
    protocol,
    model,
    start: valueOrThrow(
      parseText(text, () => protocol),
      'start of an exam question',
    ),
  };
}

/** Each step changes it. */
export class Play {
  readonly setup: Setup;
  readonly run: HeldRun;
  /** The time at which the opening ends. */
  readonly openedAt: TrueTime;
  taken: readonly TakenStep[];
  /** Before the first step, and after each. */
  states: readonly unknown[];

  /** With `from`, it is a copy that can go another way. */
  constructor(setup: Setup, from?: Play) {
    const { model, start, protocol } = setup;
    this.setup = setup;
    this.run = from?.run.fork() ?? HeldRun.of(start, protocol);
    if (from === undefined) model.opening?.(this.run);
    this.openedAt = from?.openedAt ?? this.run.now;
    this.taken = from?.taken ?? [];
    this.states = from?.states ?? [model.read(this.run, [])];
  }

  get state(): unknown {
    return this.states.at(-1);
  }

  actions(): readonly ExamAction[] {
    return this.setup.model.actions(this.run, this.taken);
  }

  /** After so many steps. */
  tables(count = this.taken.length): readonly StateTable[] {
    return this.setup.model.show(this.states[count]);
  }

  timeAfter(count: number): TrueTime {
    return this.taken[count - 1]?.at ?? this.openedAt;
  }

  /** false if its action is not possible now. */
  take({ action: id, to }: ExamStep): boolean {
    const action = this.actions().find((one) => one.id === id);
    if (action !== undefined) this.act(action, action.among?.filter((one) => to.includes(one)) ?? []);
    return action !== undefined;
  }

  /** false if nothing can happen. */
  takeRandom(random: RandomSource): boolean {
    const actions = this.actions();
    const action = random.weighted(
      actions,
      actions.map(({ weight = 1 }) => weight),
    );
    if (action === undefined) return false;
    const { among = [], counts } = action;
    this.act(action, random.someOf(among, counts ? random.oneOf(counts) : random.within(1, among.length)));
    return true;
  }

  /** Keeps the numbers of later steps, where a mistake has made this one impossible. */
  pass(step: TakenStep): void {
    this.record({ ...step, at: this.run.now });
  }

  private act({ id, by, play }: ExamAction, to: readonly ProcessId[]): void {
    const says = play(to);
    this.record({ action: id, to, by, says, at: this.run.now });
  }

  private record(step: TakenStep): void {
    this.taken = [...this.taken, step];
    this.states = [...this.states, this.setup.model.read(this.run, this.taken)];
  }
}

/** Leaves out each step after `from` that the goal does not need. */
export function* withoutDetours(play: Play, from: Play, isReached: (play: Play) => boolean): Pieces<Play> {
  const first = from.taken.length;
  let shortest = play;
  for (let place = play.taken.length - 1; place >= first; place -= 1) {
    const tried = new Play(from.setup, from);
    if (
      shortest.taken
        .toSpliced(place, 1)
        .slice(first)
        .every((step) => tried.take(step)) &&
      isReached(tried)
    )
      shortest = tried;
    yield;
  }
  return shortest;
}
