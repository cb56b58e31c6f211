import type { ProcessId } from '../core/model/scenario.ts';
import { promptNamed, promptsOf } from '../core/sim/protocol/runtime.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { type NamedRun, withNames } from './names.ts';

/** Returns a prompt's title with process names (`S1: Send to S2`), or undefined if the timer is not a prompt. */
export type PromptTitle = (process: ProcessId, timer: string) => string | undefined;

export function promptTitles(
  protocol: Pick<ProtocolDefinition, 'prompts' | 'names'>,
  scenario: NamedRun['scenario'],
): PromptTitle {
  return (process, timer) => {
    const title = promptNamed(promptsOf(protocol, process, scenario.processes), timer)?.title;
    return title && withNames({ protocol, scenario }, `${process}: ${title}`);
  };
}
