/** How errors and warnings of code are reported. */

import type { ProcessId } from '../../core/model/scenario.ts';
import { type LiveWorld, type Monitor, NO_REASON } from '../../core/sim/protocol/claims.ts';
import type { ClaimResult, Failure } from '../shared/calls.ts';
import type { ProcessContext } from './process.ts';

export const SOURCE = 'the code of this scenario';

/** An error stops its process permanently and violates this claim. A warning only becomes the claim's message. */
export const RUNS_WITHOUT_ERRORS: Monitor<null> = {
  id: 'The code runs without errors',
  claim: 'The code runs without errors',
  type: 'safety',
  source: SOURCE,
  on: ['error'],
  start: null,
  isAboutErrors: true,
  failureOf,
  observe: (memory, world, { id, process = '' }) => {
    const failure = contextOf(world, process)?.failure;
    return [memory, failure && { holds: false, events: [id], message: withProcess(process, failure, world) }];
  },
  conclude: (_, world) => {
    for (const process of world.processes) {
      const warning = contextOf(world, process)?.warning;
      if (warning !== undefined)
        return { holds: true, events: [], message: `Warning: ${withProcess(process, warning, world)}` };
    }
    return undefined;
  },
};

/** For a claim that is violated or has an error. An error message starts with `subject`. */
export function violationMessage(result: ClaimResult, world: LiveWorld, subject = 'The claim'): string {
  if (result.verdict === 'error') return `${subject} has an error: ${withLine(result, world)}`;
  return result.message === '' ? NO_REASON : result.message;
}

/** `S2, line 23: state has no field "lgo"` */
function withProcess(process: ProcessId, failure: Failure, world: LiveWorld): string {
  return `${process}${failure.line === 0 ? ':' : ','} ${withLine(failure, world)}`;
}

/** Lines count from the top of the scenario. */
export function withLine({ message, line }: Failure, { codeLine }: Pick<LiveWorld, 'codeLine'>): string {
  return line === 0 ? message : `line ${line + codeLine - 1}: ${message}`;
}

/** Identifies a kind of failure: the message without numbers, process names and data, which vary between runs. */
export function failureOf(message: string): string {
  const [words = ''] = message.split(/[[{]/, 1);
  return [...new Set(words.replace(/"[^"]*"/g, '').split(/[^\p{L}\d]+/u))]
    .filter((word) => !/\d|^.?$/.test(word))
    .join(' ');
}

function contextOf(world: LiveWorld, process: ProcessId): Partial<ProcessContext> | undefined {
  return world.snapshotOf(process).context;
}
