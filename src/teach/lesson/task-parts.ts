/** The parts of a scenario that a task lets the learner change. */

import type { Scenario } from '../../core/model/scenario.ts';
import { asWritten } from '../../core/sim/as-written.ts';
import { PARTS, type Part, type Task } from './lesson.ts';

export function isAllowedBy({ may }: Task, changed: Scenario, given: Scenario): boolean {
  return PARTS.every((part) => may === undefined || may.includes(part) || isSame(part, changed, given));
}

function isSame(part: Part, one: Scenario, other: Scenario): boolean {
  return JSON.stringify(partOf(part, one)) === JSON.stringify(partOf(part, other));
}

function partOf(part: Part, scenario: Scenario): unknown {
  switch (part) {
    case 'code':
      return scenario.code?.text;
    case 'faults':
      return asWritten(scenario).faults;
    case 'network':
      return [scenario.network, scenario.model];
    case 'options':
      return [scenario.options, scenario.processOptions];
    case 'processes':
      return [scenario.processes, scenario.clients, scenario.initial];
    case 'rules':
      return [scenario.flaws, scenario.rules];
    case 'seed':
      return scenario.seed;
    case 'workload':
      return asWritten(scenario).workload;
  }
}
