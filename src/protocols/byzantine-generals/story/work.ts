/** What the generals are for, and what each waits for. */
import { say } from '#say';
import type { Job, ProcessId, RunResult, RunSoFar, Wait, Work, World } from '../../toolkit.ts';
import { count, joined, listOf, own, stateIn } from '../../toolkit.ts';
import { traitorsIn } from '../algorithm/lies.ts';
import { general } from '../algorithm/machine.ts';
import { keyOf, stepsIn } from '../algorithm/messages.ts';
import { pathsTo } from '../algorithm/paths.ts';
import { isInTime } from '../algorithm/state.ts';
import { loyalWith } from './outcome.ts';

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
  const tell: Work['tell'] = ({ done }) => say`${done} of ${count(all.length, 'loyal general')} decided.`;
  return [{ id: 'decision', jobs: left.length > 0 ? left : all, tell, wait: 'The wait for one decision' }];
}

export function measures(world: World, run: RunSoFar): readonly RunResult[] {
  const attack = loyalWith('attack', world, run).length;
  const retreat = loyalWith('retreat', world, run).length;
  const minority = Math.min(attack, retreat);
  const agreed = attack > 0 ? 'attack' : retreat > 0 ? 'retreat' : 'none';
  const text = minority > 0 ? `${attack} for attack and ${retreat} for retreat` : agreed;
  return [{ name: 'The decision of the loyal generals', text, harm: minority }];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(general, world, process);
  if (state === undefined || state.hasCrashed || state.decision !== undefined) return undefined;
  const paths = state.signed ? [] : pathsTo(state, state.round + 1);
  const needs = [...new Set(paths.flatMap((path) => (own(state.heard, keyOf(path)) ? [] : path.slice(-1))))];
  const missing = needs.length > 0 && say`It has yet to hear from ${listOf(needs)}.`;
  const plain = say`${process} waits for the end of its round.`;
  return { text: joined([plain, missing]), plain, assumes: [isInTime], needs };
}
