/** Gives the fault clips inside it their effects, and the moments to snap to. */
import { type ReactNode, useMemo } from 'react';
import type { TrueTime } from '../../../core/sim/scenario.ts';
import { chapterOf } from '../../../store/chapter.ts';
import { RATING_WORDS, ratingOf } from '../../../story/effects/rating.ts';
import { withNames } from '../../../story/names.ts';
import { isAction } from '../../../story/origin.ts';
import { ClipEffects, SnapTimes, WhileDragged } from '../../../views/timeline/fault-track/clip-effect.ts';
import { extra } from '../../../views/ui/lazy.tsx';
import { session } from '../../document/session/session.ts';
import { type Effects, useEffects } from '../background/use-effects.ts';
import { useSeesAhead } from '../background/use-sees-ahead.ts';

const TrackAhead = extra(async () => (await import('../map/track-ahead.tsx')).TrackAhead);

export function WithClipEffects({ children }: { readonly children: ReactNode }) {
  const effects = useEffects();
  const value = useMemo(() => effects && ofClips(effects), [effects]);
  return (
    <ClipEffects value={value}>
      <WhileDragged value={useSeesAhead() ? TrackAhead : undefined}>
        <SnapTimes value={afterMoments}>{children}</SnapTimes>
      </WhileDragged>
    </ClipEffects>
  );
}

function ofClips({ run, faults, endsWell }: Effects) {
  return run.scenario.faults.map((fault, index) => {
    const effect = isAction(run, fault) ? undefined : faults[index];
    const rating = effect && ratingOf(effect.verdict, endsWell);
    return effect && { word: rating && RATING_WORDS[rating], text: withNames(run, effect.text) };
  });
}

function afterMoments(): readonly TrueTime[] {
  const { simulation, chapter } = session.getState();
  const moments = chapterOf(simulation, chapter)?.moments ?? [];
  return moments.flatMap(({ at, event, faults }) =>
    at > 0 && event !== undefined && faults === undefined ? at + 1 : [],
  );
}
