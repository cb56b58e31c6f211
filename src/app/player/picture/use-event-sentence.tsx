/** Two compared events, or a step to one, take the place of the moment's sentence. */

import type { ReactNode } from 'react';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useSession } from '../../document/session/session.ts';
import { isQuestioned, useVeil } from '../../document/session/veil.ts';
import type { ComparedProps, StepProps } from './event-sentences.tsx';

const parts = () => import('./event-sentences.tsx');
const Verdict = lazy<ComparedProps>(async () => (await parts()).Verdict, Unchanged);
const StepSentence = lazy<StepProps>(async () => (await parts()).StepSentence, Unchanged);

export function useEventSentence(ofMoment: ReactNode): ReactNode {
  const pair = useSession(({ selection, playing }) =>
    !playing && selection?.kind === 'event' && selection.other !== undefined ? selection : undefined,
  );
  const steppedTo = useSession((state) => state.steppedTo);
  if (!isQuestioned(useVeil()) && pair?.other !== undefined)
    return (
      <Verdict event={pair.event} other={pair.other}>
        {ofMoment}
      </Verdict>
    );
  return ofMoment && steppedTo !== undefined ? <StepSentence event={steppedTo}>{ofMoment}</StepSentence> : ofMoment;
}

function Unchanged({ children }: StepProps): ReactNode {
  return children;
}
