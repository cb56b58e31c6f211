/** The sentence that compares two selected events, and the sentence about an event that the user has stepped to. */

import { type CSSProperties, type ReactNode, useDeferredValue, useEffect } from 'react';
import { asSentence } from '../../../core/base/words.ts';
import { withUnbrokenVectors } from '../../../core/model/trace/logical-clock.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { SentencePart } from '../../../draw/sentence-at.ts';
import { FONTS, textWidth } from '../../../draw/text.ts';
import { whenMoved } from '../../../store/event-steps.ts';
import { tellLoss } from '../../../story/moments/tell-fault.ts';
import { withNames } from '../../../story/names.ts';
import { eventSentence } from '../../../views/inspector/event-sentence.ts';
import { verdictOn } from '../../../views/inspector/verdict.ts';
import { session, useSimulation, useWithPlayhead } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useShownTrace } from '../../document/session/veil.ts';
import styles from './sentence.module.css';
import { useMoment } from './use-moment.ts';

export interface StepProps {
  readonly event: EventId;
  /** The moment's sentence. */
  readonly children: ReactNode;
}

export interface ComparedProps extends StepProps {
  readonly other: EventId;
}

/**
 * Says how two events are ordered. The selection is cleared when the playhead moves, and by an edit, which renumbers
 * the events.
 */
export function Verdict({ event, other, children }: ComparedProps) {
  const run = useSimulation();
  const trace = useShownTrace();
  const clocks = useUi((state) => state.clocks);
  const isAtStart = useWithPlayhead(({ cursor }) => cursor === 0);
  useEffect(() => {
    const end = () => {
      const { selection, cursor } = session.getState();
      // Ignore the first move from 0: opening a link selects the events first, and moves the playhead afterwards.
      if (isAtStart && cursor > 0) return;
      if (selection?.kind === 'event' && selection.event === event && selection.other === other)
        session.select(undefined);
    };
    return whenMoved(session, end);
  }, [event, other, isAtStart]);
  if (Math.max(event, other) >= trace.length) return children;
  return <Words parts={verdictOn(run, event, other, clocks === 'both' ? 'vector' : clocks)} />;
}

export function StepSentence({ event, children }: StepProps) {
  const run = useSimulation();
  const { trace, protocol, scenario } = run;
  const { moment } = useMoment();
  if (event >= trace.length || moment?.event === event) return children;
  const text =
    trace.kind(event) === 'lost'
      ? withNames(run, String(tellLoss(run, event)))
      : asSentence(eventSentence(trace, event, protocol, scenario));
  return <Words parts={[{ text, color: undefined }]} />;
}

function Words({ parts }: { readonly parts: readonly SentencePart[] }) {
  // A live region announces only what is put into it after it has appeared.
  const hasAppeared = useDeferredValue(true, false);
  const ems = textWidth(parts.map(({ text }) => text).join(''), FONTS.caption) / FONTS.caption.size;
  return (
    <p
      className={styles.sentence}
      style={{ '--ems': ems } as CSSProperties} // a custom property
      data-sentence="moment"
      data-testid="moment"
      aria-live="polite"
    >
      {hasAppeared &&
        parts.map(({ text, color }) =>
          color === undefined ? (
            text
          ) : (
            <strong key={color} data-color={color}>
              {withUnbrokenVectors(text)}
            </strong>
          ),
        )}
    </p>
  );
}
