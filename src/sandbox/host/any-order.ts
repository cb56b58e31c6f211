/** Code under `verify`: states are compared as text, random picks are enumerated, and there is no time. */
import { type CodeInAnyOrder, NotVerifiable } from '../../core/sim/protocol/any-order.ts';
import type { Snapshot } from '../../core/sim/statechart/machine.ts';
import type { ProcessContext } from './process.ts';
import type { Sandbox } from './sandbox.ts';

export function codeInAnyOrder(sandbox: Sandbox): CodeInAnyOrder {
  return {
    picking: (choices, run) => sandbox.withChoices(choices, run),
    rest: (snapshot) => {
      const context: ProcessContext = { ...(snapshot.context as ProcessContext), selfMessages: 0 };
      return { ...snapshot, context } as Snapshot;
    },
    settle: (snapshot, isUp, timers) => {
      const context = snapshot.context as Partial<ProcessContext>;
      const { incarnation, version, role, number, failure, warning, selfMessages } = context;
      if (incarnation === undefined) return undefined;
      const canonical = version && sandbox.canonical(version, isUp);
      // It may have been another process, in an earlier run of the same code.
      if (canonical?.readsClock) throw new NotVerifiable('The code reads node.now, and here time is left aside');
      const withoutPast: Partial<ProcessContext> = {
        ...context,
        version: canonical?.version,
        previous: undefined,
        warning: undefined,
        draws: {},
        outputLength: 0,
        timers: Object.fromEntries(timers.map(({ id, name }) => [id, name])),
      };
      return {
        snapshot: { ...snapshot, context: withoutPast } as Snapshot,
        key: [incarnation.config, canonical?.text, role, number, failure, selfMessages],
        warning,
      };
    },
  };
}
