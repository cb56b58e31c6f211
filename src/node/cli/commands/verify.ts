import { availableParallelism } from 'node:os';
import { verifyScenario } from '../../api/verify.ts';
import { type Command, EXIT } from '../command.ts';
import { loadScenario, SCENARIO_HELP } from '../load.ts';
import { grouped, showProgress } from '../stderr.ts';
import { printJson } from '../write-out.ts';

export const command: Command = {
  usage: ['SCENARIO [options]'],
  notes: [
    ...SCENARIO_HELP,
    'Prints one line of JSON. Its "leftAside" names everything that was not tried.',
    'Exit code: 0 every state holds, 2 bad input, 3 violated, 4 not complete.',
    'For a goal: 0 reached, 4 undecided, 5 never within the budget.',
    'For a goal without a given budget, it tries the scenario’s own run and then growing budgets.',
  ],
  options: {
    timeouts: { value: 'N', help: 'the most timeouts in one run (default: 3)' },
    crashes: { value: 'N', help: 'the most crashes (default: 0)' },
    losses: { value: 'N', help: 'the most lost messages (default: 0)' },
    duplicates: { value: 'N', help: 'the most duplicated messages (default: 0)' },
    operations: { value: 'N', help: 'use only the first N operations of the workload' },
    claim: { value: 'ID', help: 'one claim or sometimes (default: the goal, or all safety claims)' },
    'at-end': { help: 'also check atEnd claims where nothing more can happen' },
    seconds: { value: 'S', help: 'give up after this time (default: 60)' },
    depth: { value: 'N', help: 'the most steps in one run (default: 1000)' },
    states: { value: 'N', help: 'the most states to keep (default: 5000000)' },
    workers: { value: 'N', help: 'threads (default: one for each core, at most 8)' },
  },
  async run({ positionals, values }) {
    const options = { workers: Math.min(availableParallelism(), 8), ...values, atEnd: values['at-end'] };
    const result = await verifyScenario(await loadScenario(positionals), options, ({ states, depth }) =>
      showProgress(`Verifying: ${grouped(states)} states, depth ${Math.max(depth, 0)}`),
    );
    printJson(result);
    const { goal } = result;
    if (goal !== undefined) return goal.reached === null ? EXIT.undecided : goal.reached ? EXIT.ok : EXIT.notFound;
    return result.violation !== null ? EXIT.violated : result.complete ? EXIT.ok : EXIT.undecided;
  },
};
