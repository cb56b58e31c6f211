/** Says what happens now, and why. A press edits it, or shows its event. It is announced only while the run is paused. */

import { Pencil } from 'lucide-react';
import type { CSSProperties } from 'react';
import * as strings from '#strings/workbench.ts';
import { withUnbrokenVectors } from '../../../core/model/trace/logical-clock.ts';
import { worldAt } from '../../../core/sim/engine/simulation.ts';
import { sentenceAt } from '../../../draw/sentence-at.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { awaitsUser } from '../../../store/live.ts';
import { isCatchingUp } from '../../../store/session/state.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useShowsClosingSlide } from '../../document/open/closing.ts';
import { editSentence, useCanMark } from '../../document/open/marking.ts';
import { goToEvent } from '../../document/session/go-to-event.ts';
import { useCursor, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useVeil } from '../../document/session/veil.ts';
import styles from './sentence.module.css';
import { Unbroken } from './unbroken.tsx';
import { useMoment } from './use-moment.ts';

/** As in the style sheet, em. */
const DATE_SIZE = 0.7;

export function Sentence({ figure }: { readonly figure: string | undefined }) {
  const simulation = useSimulation();
  const cursor = useCursor();
  const isMoving = useWithPlayhead((state) => state.playing || isCatchingUp(state));
  const { moment, isStale, isComing } = useMoment();
  // Before the first moment comes the protocol's summary, which could answer a lesson's next question.
  const isSilent = (useVeil() === 'later step' && moment === undefined) || isComing;
  const { parts: told, ...dated } = sentenceAt(simulation, worldAt(simulation, cursor), moment, figure);
  const isPresented = useUi((state) => state.isStepwise);
  const isClosing = useShowsClosingSlide();
  const isAtRest = useWithPlayhead(awaitsUser) && !isPresented && !isClosing;
  const { date, age } = isAtRest ? { date: strings.awaitsUser, age: 'past' } : dated;
  const parts = isSilent ? [] : told.map((part) => ({ ...part, text: withUnbrokenVectors(part.text) }));
  const width =
    textWidth(parts.map(({ text }) => text).join(''), FONTS.caption) + DATE_SIZE * textWidth(date, FONTS.caption);
  const words = parts.map(({ text, color }, index) =>
    color === undefined ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place
      <Unbroken key={index} text={text} />
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity but its place
      <strong key={index} data-color={color}>
        <Unbroken text={text} />
      </strong>
    ),
  );
  const event = moment?.event;
  const isEditable = useCanMark();
  return (
    <p
      className={styles.sentence}
      data-sentence="moment"
      style={{ '--ems': width / FONTS.caption.size } as CSSProperties} // a custom property
      lang={langOf(`protocol:${simulation.protocol.id}`)}
      data-testid="moment"
      data-result={moment?.result}
      data-age={age}
      aria-busy={isComing}
      aria-live={isMoving ? 'off' : 'polite'}
    >
      {isEditable && !isComing ? (
        <button
          type="button"
          data-date={date}
          aria-haspopup="dialog"
          onClick={editSentence}
          title={strings.writeYourOwn}
        >
          {words}
          <Pencil aria-hidden="true" />
        </button>
      ) : event === undefined ? (
        <span data-date={date}>{words}</span>
      ) : (
        <button
          type="button"
          data-date={date}
          onClick={() => !isStale && goToEvent(event)}
          title={strings.showTheEvent}
        >
          {words}
        </button>
      )}
    </p>
  );
}
