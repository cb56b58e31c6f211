/** One job on both clocks of its process, and how far all clocks are from true time. */

import type { ProcessState } from '../../sim/define.ts';
import { signed } from '../../views/clocks/clock-track.ts';
import { type ClockDescription, Clocks, type ClockView } from '../../views/clocks/clocks.tsx';
import type { FigureProps, Figures } from '../../views/figure/parts.ts';
import { stepsIn } from './messages.ts';
import { Rulers } from './rulers.tsx';

export function MeasureClocks(props: FigureProps) {
  return <Clocks {...props} describe={ofClock} />;
}

function ofClock({ id: process }: ProcessState, { trace, world: { events }, since }: ClockView): ClockDescription {
  const adjustments = stepsIn('adjust', trace, { events, process, since });
  return {
    marks: adjustments.map(({ at, detail: { by } }) => {
      return { at, kind: 'corrected', title: `${process} steps its clock by ${signed(by)}.` };
    }),
  };
}

export const figures: Figures = {
  durations: Rulers,
  clocks: MeasureClocks,
};
