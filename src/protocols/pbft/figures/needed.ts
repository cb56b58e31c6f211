/** How many votes and replies a process's rules ask for. */
import { changesIn, fewest, type ProcessId, type Scenario } from '../../toolkit.ts';
import { hasEnoughReplies } from '../algorithm/client.ts';
import { flaws } from '../algorithm/listing.ts';
import { isCommitted, isPrepared, votesAgain } from '../algorithm/phases.ts';

/** By message type. There are no commits if that phase is left out. */
export type Needed = Readonly<Record<'Prepare' | 'Commit' | 'Reply', number>>;

export function neededBy(process: ProcessId, scenario: Scenario): Needed {
  const group = { processes: scenario.processes, rules: changesIn(scenario, { flaws }, process) };
  const all = scenario.processes.length;
  return {
    Prepare: fewest(all, (prepares) => isPrepared(group, { prepares })),
    Commit: votesAgain(group) ? fewest(all, (commits) => isCommitted(group, { commits })) : 0,
    Reply: fewest(all, (replies) => hasEnoughReplies(group, { replies })),
  };
}
