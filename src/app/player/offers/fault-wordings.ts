/** The other ways to store a fault. Each leaves this run as it is, and differs under another seed or delay. */
import * as strings from '#strings/staging.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { timeText } from '../../../core/base/words.ts';
import type { Fault, Written } from '../../../core/model/scenario.ts';
import { aimedAt } from '../../../core/sim/engine/script.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { endingOf, processesIn, startingAt, without } from '../../../core/sim/staging/lines.ts';
import { hitsMany, isUnresolved, staged, withoutIt, writtenOf } from '../../../core/sim/staging/written.ts';
import { withNames } from '../../../story/names.ts';

export interface Wording {
  readonly title: string;
  readonly fault: Fault;
}

export function fixedWordings(run: Simulation, fault: Fault): readonly Wording[] {
  if (fault.staged === undefined || isUnresolved(fault)) return [];
  const { line, condition } = writtenOf(fault);
  const plain = without(fault, 'staged');
  const wording = (title: string, written: Written<Fault>) => ({
    title: withNames(run, title),
    fault: staged(written, run.scenario),
  });
  if (aimedAt(fault) !== undefined && !hitsMany(fault))
    return [wording(strings.fixTheMessage, { line: without(plain, 'until') })];
  const { afterEvent } = fault;
  const timed = {
    ...withoutIt(startingAt(line, fault.at), fault.staged.met),
    ...(afterEvent !== undefined && { afterEvent }),
  };
  const ends = endingOf(line);
  const begun = startingAt(condition ? without(plain, 'afterEvent') : plain, line.at);
  const named = ends ? { ...without(begun, 'until'), ends } : begun;
  const names = processesIn(plain);
  return [
    ...(condition ? [wording(strings.fixTheTime(timeText(fault.at)), { line: timed })] : []),
    ...(isSame(processesIn(line), names)
      ? []
      : [
          wording(names.length > 1 ? strings.fixTheProcesses : strings.fixTheProcess(String(names)), {
            line: named,
            condition,
          }),
        ]),
  ];
}
