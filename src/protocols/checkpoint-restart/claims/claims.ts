/** A restart costs time, but must not change the result. */
import { broken, type Claim, type Step, situationAt } from '../../toolkit.ts';
import { steps } from '../algorithm/messages.ts';
import { SOURCE } from '../algorithm/options.ts';

/** Memory: the step of the last checkpoint. */
export const noStepSkipped: Claim<number, Step<typeof steps, 'checkpoint' | 'continue'>> = {
  id: 'no-step-skipped',
  claim: 'A restart skips no step: the job repeats all work that its checkpoint lacks.',
  source: SOURCE,
  on: ['checkpoint', 'continue'],
  start: 0,
  observe(saved, _, { id, name, detail: { step } }) {
    if (name === 'checkpoint' || step <= saved) return [step, undefined];
    return [
      saved,
      broken([id], `The job continues with step ${step + 1}, but the loaded state is from before step ${saved + 1}.`),
    ];
  },
};

export const workLost = situationAt(steps, 'rollback', {
  id: 'work-lost',
  title: 'Finished steps are lost',
  when: ({ from, to }) => to < from,
});
