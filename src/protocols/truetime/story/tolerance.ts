/** The commit wait covers a clock error up to ε, and no more. */
import { roundedLength, timeText } from '../../../core/base/words.ts';
import { harmful, type Tolerance, tolerated } from '../../../core/sim/define.ts';
import { stepsIn } from '../algorithm/messages.ts';

export const tolerance: Tolerance = {
  ofClock: ({ process, at }, { trace }) => {
    const stamps = [...stepsIn('prepare', trace, { process }), ...stepsIn('commit', trace, { process })].filter(
      (step) => step.at >= at,
    );
    const wrong = stamps.find((step) => step.at < step.detail.earliest || step.at > step.detail.latest);
    if (wrong === undefined && stepsIn('stop', trace, { process }).some((step) => step.at > at))
      return harmful(`${process} finds its clock too far from the others, and stops itself.`);
    if (wrong === undefined)
      return tolerated(
        stamps.length > 0 && `At each later write, the clock of ${process} is within ε, which the commit wait covers.`,
      );
    const { earliest, latest } = wrong.detail;
    const error = roundedLength(Math.abs((earliest + latest) / 2 - wrong.at));
    const text = `At ${timeText(wrong.at)}, the clock of ${process} is ${error} off, and the commit wait covers only ε = ${roundedLength((latest - earliest) / 2)}.`;
    return harmful(text);
  },
};
