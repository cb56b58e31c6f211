/** The forms of goals, written with a protocol's own names. They show the language: a run need not reach them. */

import * as strings from '#strings/goal.ts';
import type { GoalNames } from '../../../core/sim/goal/names.ts';
import { valueText } from '../../../core/sim/goal/print-value.ts';
import { readGoal } from '../../../core/sim/goal/read-goal.ts';
import type { ProtocolDefinition } from '../../../core/sim/protocol.ts';
import { type Samples, valuesOf } from './samples.ts';

export interface Example {
  readonly text: string;
  readonly meaning: string;
}

export function examplesOf({ roles }: ProtocolDefinition, names: GoalNames, samples: Samples): readonly Example[] {
  const processes = [...names.fields.keys()];
  const role = (roles.find(({ tone }) => tone === 'leading') ?? roles.at(-1))?.id;
  const hasRole = role && `role = ${valueText(role)}`;
  const holder = processes.findLast((id) => role && valuesOf(samples, [id], 'role').includes(valueText(role)));
  const numberIn = (owner: string) =>
    [...(samples.get(owner) ?? [])].find(([, values]) => values.some((value) => /^\d/.test(value)))?.[0];
  const counter = processes.map(numberIn).find((field) => field !== undefined);
  const steps = [...samples.keys()].filter((key) => key.startsWith('step ') && key !== 'step role');
  const step = steps.findLast(numberIn) ?? steps.at(-1);
  const field = step && numberIn(step);
  const event = field ? `${step} ${field} >= 2` : step;
  const result = valuesOf(samples, ['respond read'], 'result').find((value) => value !== 'none');
  const crashed = processes.find((id) => id !== holder);
  const all = [
    [hasRole && `count(${hasRole}) >= 2`, strings.exampleCount],
    [counter && `some(p, q: p.${counter} > q.${counter})`, strings.exampleSome],
    [event, strings.exampleEvent],
    [result && `respond read result = ${result}`, strings.exampleRead],
    [step && crashed && `${step} while ${crashed}.role = down`, strings.exampleWhile],
    [holder && crashed && `crash on ${crashed} then ${holder}.${hasRole}`, strings.exampleThen],
  ] as const;
  return all.flatMap(([text, meaning]) => (text && readGoal(text, names).ok ? [{ text, meaning }] : []));
}
