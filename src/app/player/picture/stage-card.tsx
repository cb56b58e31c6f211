/** The statechart or the scene at the playhead. */

import { use } from 'react';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { pictureWithFlaw } from '../../../draw/flaw-place-label.ts';
import type { SceneInput } from '../../../draw/scene/input/scene-input.ts';
import { StatechartFigure } from '../../../views/statechart/statechart-figure.tsx';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { extra } from '../../../views/ui/lazy.tsx';
import { useShowsClosingSlide } from '../../document/open/closing.ts';
import { useIsNarratedByLesson } from '../../document/open/open.ts';
import { useHasHold } from '../../document/session/session.ts';
import { useOutcome } from '../../document/session/told.ts';
import { chooseRule, useUi } from '../../document/session/ui.ts';
import { hidesEvents, useVeil } from '../../document/session/veil.ts';
import { whenLoaded } from '../../document/session/when-loaded.ts';
import styles from './drawing.module.css';
import { HeldScene } from './held-scene.ts';
import { revealAside } from './reveal-aside.ts';
import { RunScene } from './run-scene.tsx';
import { useAtPlayhead } from './use-at-playhead.ts';
import { useFlawPlace } from './use-flaw-place.ts';
import { useLiveMoment } from './use-moment.ts';

const ClosingCard = extra(async () => (await import('./closing-card.tsx')).ClosingCard);

export function StatechartCard() {
  const { simulation, world, selection } = useAtPlayhead();
  const { trace, protocol, scenario } = simulation;
  const statechartOf = useUi((state) => state.statechartOf);
  return (
    <StatechartFigure
      {...{ world, selection, trace, protocol, scenario, statechartOf }}
      onPickRule={(rule) => {
        chooseRule(rule);
        revealAside();
      }}
      onPickChart={(process) => useUi.setState({ statechartOf: process })}
    />
  );
}

export function SceneCard({ figure }: { readonly figure?: string }) {
  const only = useUi((state) => state.shownOnly);
  const hidesNotes = useUi((state) => state.hidesNotes);
  const openRule = useUi((state) => state.openRule);
  const hidesFuture = hidesEvents(useVeil());
  const moment = useLiveMoment();
  const place = useFlawPlace();
  const atPlayhead = useAtPlayhead();
  const outcome = useOutcome(atPlayhead.simulation);
  // A lesson's own questions are answered by a press on the scene.
  const isStory = useIsNarratedByLesson();
  const Scene = useHasHold() && !isStory ? use(HeldScene) : RunScene;
  const isPaired = useUi(({ shownPane }) => shownPane === 'both') && !isStory;
  const isClosing = useShowsClosingSlide() && outcome !== undefined;
  return (
    <div className={classes(controls.column, styles.scene)}>
      <Scene
        {...atPlayhead}
        figure={figure}
        isMain
        onMoveFault={moveFault}
        hasKey={!isStory}
        moment={moment}
        outcome={outcome}
        annotate={(picture) => pictureWithFlaw(picture, place, atPlayhead.world.at)}
        {...(isPaired && { amend: withoutPast })}
        only={only}
        hidesNotes={hidesNotes}
        hidesFuture={hidesFuture}
        openRule={openRule}
      />
      {isClosing && <ClosingCard figure={figure} />}
    </div>
  );
}

/** The timeline beside the figure has the messages that have arrived. */
function withoutPast(input: SceneInput): SceneInput {
  return { ...input, focus: input.focus.filter(({ message }) => message?.fate === 'under way') };
}

/** Its code comes with the fault track. */
function moveFault(index: number, at: TrueTime): void {
  whenLoaded(import('../offers/fault-actions.ts'), ({ moveFaultTo }) => moveFaultTo(index, at));
}
