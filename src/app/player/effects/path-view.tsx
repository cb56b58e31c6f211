/** An effect's numbered steps above the timeline of its path. */

import { X } from 'lucide-react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/effect-labels.ts';
import { spotlightOfPath } from '../../../draw/timeline/causality/effect-path.ts';
import type { EffectPath } from '../../../story/answer/effect-path.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { useListener } from '../../../views/ui/use-listener.ts';
import { Button } from '../../base/controls/button.tsx';
import { session, useSession } from '../../document/session/session.ts';
import { closePath, useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { RunTimeline } from '../picture/run-timeline.tsx';
import { Heading } from './effect-text.tsx';
import styles from './path-view.module.css';

export function PathView({ answer }: { readonly answer: EffectPath }) {
  const named = useNames();
  const run = useSession(({ simulation }) => simulation);
  const path = useMemo(() => spotlightOfPath(run, answer), [run, answer]);
  const box = useRef<HTMLElement>(null);
  const [opener] = useState(() => document.activeElement);
  useLayoutEffect(() => {
    box.current?.focus({ preventScroll: true });
    box.current?.scrollIntoView({ block: 'nearest' });
    return visit(path.span);
  }, [path]);
  useListener('keydown', closeOnEscape, { capture: true });
  useEffect(() => {
    return () => {
      closePath();
      if (document.activeElement !== document.body) return;
      // An effect in a popover, or under the picture, has lost the focus meanwhile.
      const targets = [opener, ...document.querySelectorAll('[data-show-path], [data-play]')];
      for (const target of targets)
        if (target instanceof HTMLElement && document.activeElement === document.body)
          target.focus({ preventScroll: true });
    };
  }, [opener]);
  // The path could answer a lesson's next question.
  useEffect(() => useUi.subscribe(({ path: shown, asking }) => shown && asking && closePath()), []);
  return (
    <section ref={box} className={styles.path} aria-label={strings.pathOfEffect} tabIndex={-1}>
      <div className={styles.head}>
        <Heading effect={answer}>{strings.effect}</Heading>
        <Button onClick={closePath}>
          <X size={15} aria-hidden="true" />
          {strings.closePath}
        </Button>
      </div>
      <div className={styles.words}>
        <ol>
          {answer.steps.map(({ event, text }) => (
            <li key={text} data-drawn={event !== undefined}>
              {named(text)}
            </li>
          ))}
        </ol>
        <p>{named(answer.result)}</p>
      </div>
      <div className={styles.timeline}>
        <RunTimeline path={path} />
      </div>
    </section>
  );
}

/** Shows `span` until the playhead leaves it. The returned function restores the view, unless the user has moved on. */
function visit(span: TimeSpan): () => void {
  const { simulation, cursor, window, isWindowChosen } = session.getState();
  const end = span.to;
  session.setView({ cursor: end, window: span, isWindowChosen: false });
  const stop = session.playhead.subscribe((at) => (at < span.from - 1 || at > span.to + 1) && closePath());
  return () => {
    stop();
    const now = session.getState();
    if (now.simulation === simulation && now.cursor === end && !now.playing)
      session.setView({ cursor, window, isWindowChosen });
  };
}

function closeOnEscape(event: KeyboardEvent): void {
  const { popover, dialog } = useUi.getState();
  if (event.key !== 'Escape' || event.defaultPrevented || popover || dialog) return;
  event.preventDefault();
  closePath();
}
