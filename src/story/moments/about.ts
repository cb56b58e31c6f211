/**
 * What a moment is about: its processes, messages, values and faults. Pictures choose what to draw by this list, and
 * never by the words of a sentence, so another wording or language has the same picture.
 */

import { memoize } from '../../core/base/memoize.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type BearingFault, bearingFaults } from './bearing-faults.ts';
import { type FocusMessage, focusOf } from './focus.ts';
import { processesIn, valuesIn } from './labels.ts';
import type { Moment } from './moment-type.ts';

export interface About {
  /** Those whose ids were put into the sentence, in its order. */
  readonly processes: readonly ProcessId[];
  /** The numbered messages of its focus. */
  readonly messages: readonly FocusMessage[];
  /** The values that were put into the sentence, such as `x=3`, `33`, `120 ms` and `red` (see `valuesIn`). */
  readonly values: readonly string[];
  /** Those of them that the sentence marks as wrong, such as a stale value. */
  readonly wrongValues: readonly string[];
  readonly faults: readonly BearingFault[];
}

const NOTHING: About = { processes: [], messages: [], values: [], wrongValues: [], faults: [] };

type Run = Pick<Simulation, 'protocol' | 'scenario' | 'trace'>;

export function aboutOf(run: Run, moment: Moment | undefined): About {
  return moment === undefined ? NOTHING : subjectsOf(moment, run);
}

const subjectsOf = memoize((moment: Moment, run: Run): About => {
  const { data, phrases } = moment.said;
  const processes = processesIn(run, data);
  const messages = focusOf(run, moment).messages.filter(({ weight }) => weight !== 'sibling');
  return {
    processes,
    messages,
    values: valuesIn(run, data),
    wrongValues: valuesIn(run, phrases.fault?.data ?? []),
    faults: bearingFaults(run, moment, [...processes, ...messages.flatMap(({ from, to }) => [from, to])]),
  };
});

/** A wrong value beside a right one of its kind is stale, as `x=1` is beside `x=2`. It is told by the write that it misses. */
export function withoutStaleValues({ values, wrongValues }: About): readonly string[] {
  const kindOf = (value: string) => /^\$|^.*=/.exec(value)?.[0];
  const rightKinds = values.filter((value) => !wrongValues.includes(value)).flatMap((value) => kindOf(value) ?? []);
  return values.filter((value) => !wrongValues.includes(value) || !rightKinds.includes(kindOf(value) ?? ''));
}
