/** Gives the fault clips inside it their effects. */
import { type ReactNode, useMemo } from 'react';
import { EFFECT_WORDS } from '../../story/effects/effect-words.ts';
import { withNames } from '../../story/names.ts';
import { isAction } from '../../story/origin.ts';
import { ClipEffects, WhileDragged } from '../../views/timeline/fault-track/clip-effect.ts';
import { extra } from '../../views/ui/lazy.tsx';
import { useSeesAhead } from '../map/use-sees-ahead.ts';
import { type Effects, useEffects } from './use-effects.ts';

const TrackAhead = extra(async () => (await import('../map/track-ahead.tsx')).TrackAhead);

export function WithClipEffects({ children }: { readonly children: ReactNode }) {
  const effects = useEffects();
  const value = useMemo(() => effects && ofClips(effects), [effects]);
  return (
    <ClipEffects value={value}>
      <WhileDragged value={useSeesAhead() ? TrackAhead : undefined}>{children}</WhileDragged>
    </ClipEffects>
  );
}

function ofClips({ run, faults }: Effects) {
  return run.scenario.faults.map((fault, index) => {
    const effect = isAction(run, fault) ? undefined : faults[index];
    return effect && { word: EFFECT_WORDS[effect.verdict], text: withNames(run, effect.text) };
  });
}
