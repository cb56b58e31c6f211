/** Gives the fault clips inside it their effects. */
import { type ReactNode, useMemo } from 'react';
import { withNames } from '../../story/names.ts';
import { isAction } from '../../story/origin.ts';
import { ClipEffects } from '../../views/timeline/fault-track/clip-effect.ts';
import { EFFECT_WORDS } from './effect-words.ts';
import { type Effects, useEffects } from './use-effects.ts';

export function WithClipEffects({ children }: { readonly children: ReactNode }) {
  const effects = useEffects();
  const value = useMemo(() => effects && ofClips(effects), [effects]);
  return <ClipEffects value={value}>{children}</ClipEffects>;
}

function ofClips({ run, faults }: Effects) {
  return run.scenario.faults.map((fault, index) => {
    const effect = isAction(run, fault) ? undefined : faults[index];
    return effect && { word: EFFECT_WORDS[effect.kind], text: withNames(run, effect.text) };
  });
}
