/** The goals, conditions, events and measures of a scenario's line in words. */

import { queryNames } from '../../core/scenario/query/query-names.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import { readQuery } from '../../core/scenario/query/read-query.ts';
import { readWord, splitPair, splitWords } from '../../core/scenario/text/words.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { goalNames } from '../../core/sim/goal/names.ts';
import { readGoal } from '../../core/sim/goal/read-goal.ts';
import { readingsOf } from '../plot/metric.ts';
import { tellGoal } from './tell-goal.ts';
import { tellEvents, tellQuery } from './tell-query.ts';

/** Empty if the line has none that can be read. The names are those of `run`. */
export function tellLine(line: string, run: Simulation): readonly string[] {
  const words = splitWords(line);
  if (!words.ok) return [];
  const [statement = '', ...rest] = words.value;
  return rest.flatMap((word, index) => {
    const [key, raw] = index === 0 && word.startsWith('"') ? [statement, word] : splitPair(word);
    const text = readWord(raw ?? '');
    return (text.ok && tellField(statement, key, text.value, run)) || [];
  });
}

function tellField(statement: string, key: string, text: string, run: Simulation): string | false {
  if (statement === 'mark') {
    if (key !== 'at' && key !== 'on') return false;
    const read = readEvent(text, queryNames(run));
    return read.ok && !read.mistakes?.length && tellEvents(read.value);
  }
  if (statement === 'plot') {
    if (key === 'seeds' || run.status === 'running') return false;
    const read = readQuery(text, { ...queryNames(run), measures: readingsOf(run) });
    return read.ok && !read.mistakes?.length && tellQuery(read.value);
  }
  if (!['goal', 'when', 'ends'].includes(key)) return false;
  const goal = readGoal(text, goalNames(run.scenario, run.protocol));
  return goal.ok && !goal.value.misfit && tellGoal(goal.value.condition);
}
