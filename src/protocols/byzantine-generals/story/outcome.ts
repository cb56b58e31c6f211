/** Whether the loyal generals decide, and do the same. */

import { own } from '../../../core/base/own.ts';
import { count, joined, listOf } from '../../../core/base/words.ts';
import {
  type Job,
  type Measure,
  type OutcomeTelling,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Wait,
  type Work,
  type World,
} from '../../../core/sim/define.ts';
import { general } from '../algorithm/machine.ts';
import { keyOf, stepsIn, type Value } from '../algorithm/messages.ts';
import type { General } from '../algorithm/state.ts';
import { pathsTo } from '../algorithm/tree.ts';
import { traitorsIn } from './lies.ts';
import { hasOnlyLies } from './reports.ts';

/** The loyal generals that have decided on a value, or on none. A decision outlasts a crash. */
export function loyalWith(
  value: Value | undefined,
  { at }: World,
  { scenario, trace }: RunSoFar,
): readonly ProcessId[] {
  const decisions = new Map(stepsIn('decide', trace).map(({ process, detail }) => [process, detail.value]));
  return scenario.processes.filter((id) => !traitorsIn(scenario, at).has(id) && decisions.get(id) === value);
}

export function tellDeed(generals: readonly ProcessId[], value: Value): string {
  return `${listOf(generals)} ${value}${generals.length === 1 ? 's' : ''}`;
}

export function tellUndecided(generals: readonly ProcessId[]): string {
  return `${listOf(generals)} ${generals.length === 1 ? 'has' : 'have'} not decided.`;
}

/** Each loyal general decides. One that has crashed owes nothing, as long as another is left. */
export function work(world: World, run: RunSoFar): readonly Work[] {
  const traitors = traitorsIn(run.scenario, world.at);
  const decisions = stepsIn('decide', run.trace);
  const all = world.processes
    .filter(({ id }) => !traitors.has(id))
    .map(({ id, status, snapshot }): Job => {
      const until = decisions.find(({ process }) => process === id)?.at;
      const job = { process: id, from: 0, until };
      if (until !== undefined) return { ...job, status: 'done' };
      const isOut = status === 'crashed' || snapshot.value === 'absent';
      return isOut
        ? { ...job, status: 'abandoned', reason: 'A general that has crashed takes no further part.' }
        : { ...job, status: 'waiting' };
    });
  const left = all.filter(({ status }) => status !== 'abandoned');
  const tell: Work['tell'] = ({ done }) => `${done} of ${count(all.length, 'loyal general')} decided.`;
  return [{ id: 'decision', jobs: left.length > 0 ? left : all, tell, wait: 'The wait for one decision' }];
}

export function outcome(world: World, run: RunSoFar): OutcomeTelling {
  const { scenario, trace } = run;
  const traitors = traitorsIn(scenario, world.at).size;
  const all = scenario.processes.length;
  const attack = loyalWith('attack', world, run);
  const retreat = loyalWith('retreat', world, run);
  if (attack.length > 0 && retreat.length > 0) {
    const fault = 'The loyal generals disagree';
    const isTooFew = !scenario.options.signed && all <= 3 * traitors;
    const isMissed = unheard(world, [...attack, ...retreat]).some((id) => !traitorsIn(scenario, world.at).has(id));
    const reason = hasOnlyLies(trace)
      ? isTooFew && `It takes ${3 * traitors + 1} generals to outvote ${count(traitors, 'traitor')}.`
      : isMissed && 'Not every loyal general was heard in time.';
    return {
      result: 'harm',
      text: joined([`${fault}: ${tellDeed(attack, 'attack')}, but ${tellDeed(retreat, 'retreat')}.`, reason]),
      phrases: { fault },
    };
  }
  const decided = [...attack, ...retreat];
  if (decided.length === 0) return { result: 'open', text: 'No loyal general has decided.' };
  const value = attack.length > 0 ? 'attack' : 'retreat';
  const out = loyalWith(undefined, world, run);
  const settled = out.length > 0 ? tellDeed(decided, value) : `All loyal generals ${value}`;
  const despite = traitors === 0 ? '' : `, despite ${count(traitors, 'traitor')} among ${all} generals`;
  const text = joined([
    `${settled}${out.length > 0 ? '' : despite}.`,
    out.length > 0 && `${listOf(out)} crashed before deciding.`,
  ]);
  return { result: 'fine', text, safe: `${settled}.`, phrases: { settled } };
}

export function measures(world: World, run: RunSoFar): readonly Measure[] {
  const attack = loyalWith('attack', world, run).length;
  const retreat = loyalWith('retreat', world, run).length;
  return [
    {
      name: 'The decision of the loyal generals',
      text:
        attack === 0
          ? retreat === 0
            ? 'none'
            : 'retreat'
          : retreat === 0
            ? 'attack'
            : `${attack} for attack and ${retreat} for retreat`,
      cost: { value: Math.min(attack, retreat), kind: 'harm' },
    },
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(general, world, process);
  if (state === undefined || state.hasCrashed || state.decision !== undefined) return undefined;
  const needs = missingIn(state, state.round);
  return {
    text: joined([
      `${process} waits for the end of its round.`,
      needs.length > 0 && `It has yet to hear from ${listOf(needs)}.`,
    ]),
    needs,
  };
}

/** The senders of the oral messages without which one of the generals has decided. */
function unheard(world: World, generals: readonly ProcessId[]): readonly ProcessId[] {
  return generals.flatMap((id) => {
    const state = stateIn(general, world, id);
    return state?.decision ? [...Array(state.depth + 1).keys()].flatMap((round) => missingIn(state, round)) : [];
  });
}

function missingIn(state: General, round: number): readonly ProcessId[] {
  const paths = state.signed ? [] : pathsTo(state, round + 1);
  return [...new Set(paths.flatMap((path) => (own(state.heard, keyOf(path)) === undefined ? path.slice(-1) : [])))];
}
