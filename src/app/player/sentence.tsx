/** Says what happens now, and why. A press shows its event. Screen readers announce it only while the run is paused. */
import type { CSSProperties } from 'react';
import * as strings from '#strings/workbench.ts';
import { worldAt } from '../../core/sim/engine/simulation.ts';
import { plainText, sentenceParts } from '../../draw/sentence.ts';
import { FONTS, textWidth } from '../../draw/text.ts';
import { isCatchingUp } from '../../store/session.ts';
import { langOf } from '../../views/ui/english-only.tsx';
import { goToEvent } from '../state/go-to-event.ts';
import { useCursor, useSession, useSimulation } from '../state/session.ts';
import { useUi } from '../state/ui.ts';
import styles from './player.module.css';
import { useMoment } from './use-moment.ts';

export function Sentence({ figure }: { readonly figure: string | undefined }) {
  const simulation = useSimulation();
  const cursor = useCursor();
  const isMoving = useSession((state) => state.playing || isCatchingUp(state));
  const { moment, isStale } = useMoment();
  // Before the first moment comes the protocol's summary, which could answer a lesson's next question.
  const isSilent = useUi((state) => state.asking === 'later') && moment === undefined;
  const parts = isSilent ? [] : sentenceParts(simulation, worldAt(simulation, cursor), moment, figure);
  const words = parts.map(({ text, color }) =>
    color === undefined ? (
      text
    ) : (
      <strong key={color} data-color={color}>
        {text}
      </strong>
    ),
  );
  const event = moment?.event;
  return (
    <p
      className={styles.sentence}
      style={{ '--ems': textWidth(plainText(parts), FONTS.caption) / FONTS.caption.size } as CSSProperties} // a custom property
      lang={langOf(`protocol:${simulation.protocol.id}`)}
      data-testid="moment"
      data-result={moment?.result}
      aria-live={isMoving ? 'off' : 'polite'}
    >
      {event === undefined ? (
        words
      ) : (
        <button type="button" onClick={() => !isStale && goToEvent(event)} title={strings.showTheEvent}>
          {words}
        </button>
      )}
    </p>
  );
}
