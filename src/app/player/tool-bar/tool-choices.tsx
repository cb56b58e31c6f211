/** The choices of an armed tool: how long, which way, and by how much. */

import { useState } from 'react';
import * as strings from '#strings/tool-bar.ts';
import { lengthText } from '../../../core/base/words.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { usualJump } from '../../../story/clocks/clock-change.ts';
import { readsTimeOfDay } from '../../../story/clocks/clock-use.ts';
import { Select } from '../../../views/ui/select.tsx';
import { session, useScenario } from '../../document/session/session.ts';
import { canEnd } from '../offers/add-fault-offers.ts';
import type { ClockAmount, FaultTool, ToolChoices } from '../offers/tool-offers.ts';

const LENGTHS = [100_000, 250_000, 500_000, 1_000_000, 2_000_000, 5_000_000];
const JUMPS = [10_000, 100_000, 1_000_000, 5_000_000];
const FASTER = { ppm: 1_000_000 };
const SLOWER = { ppm: -500_000 };

/** If no clock jump can affect the run, the clock tool says so and defaults to changing the clock's rate. */
export function useToolChoices(tool: FaultTool) {
  const [run] = useState(() => session.getState().simulation);
  const [userChoices, setUserChoices] = useState<ToolChoices>({});
  const ignoresTimeOfDay = useTask(tool === 'skew' && [run], readsTimeOfDay).value === false;
  return {
    choices: { amount: ignoresTimeOfDay ? FASTER : { by: usualJump(run.scenario) }, ...userChoices },
    choose: (change: ToolChoices) => setUserChoices({ ...userChoices, ...change }),
    note: ignoresTimeOfDay ? strings.noTimeOfDay : undefined,
  };
}

interface ChoicesProps extends Omit<ReturnType<typeof useToolChoices>, 'note'> {
  readonly tool: FaultTool;
}

export function Choices({ tool, choices: { length = 0, isOneWay, amount }, choose }: ChoicesProps) {
  const scenario = useScenario();
  if (tool === 'skew') {
    const sizes = [...new Set([...JUMPS, usualJump(scenario)])].sort((a, b) => a - b);
    const amounts = [...sizes.map((by) => ({ by })), ...sizes.map((by) => ({ by: -by })), FASTER, SLOWER];
    return (
      <Select
        aria-label={strings.byHowMuch}
        value={amounts.map(amountText).indexOf(amountText(amount))}
        choices={amounts.map((one, id) => ({ id, title: amountText(one) }))}
        onChoose={(id) => choose({ amount: amounts[id] ?? amount })}
      />
    );
  }
  return (
    <>
      {tool === 'cut' && (
        <Select
          aria-label={strings.direction}
          value={isOneWay ? 1 : 2}
          choices={[
            { id: 2, title: strings.bothWays },
            { id: 1, title: strings.oneWay },
          ]}
          onChoose={(ways) => choose({ isOneWay: ways === 1 })}
        />
      )}
      {canEnd(tool, scenario) && (
        <Select
          aria-label={strings.howLong}
          value={length}
          choices={[0, ...LENGTHS].map((id) => ({
            id,
            title: id === 0 ? strings.untilHealed : strings.forTime(lengthText(id)),
          }))}
          onChoose={(id) => choose({ length: id || undefined })}
        />
      )}
    </>
  );
}

function amountText(amount: ClockAmount): string {
  if ('ppm' in amount) return amount.ppm > 0 ? strings.twiceAsFast : strings.halfAsFast;
  return (amount.by > 0 ? strings.ahead : strings.back)(lengthText(Math.abs(amount.by)));
}
