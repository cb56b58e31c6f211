/** The closing slide on the page. It covers the scene, which is back at once when the slide is left. */

import { useEffect, useMemo, useRef } from 'react';
import { flushSync } from 'react-dom';
import * as strings from '#strings/closing.ts';
import type { Box } from '../../../core/base/geometry.ts';
import { closingSlide } from '../../../draw/closing/closing-slide.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { tellClosing } from '../../../tell/tell-closing.ts';
import { drawnLayer } from '../../../views/shapes.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { dismissClosingSlide } from '../../document/open/closing.ts';
import { session, useSimulation } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import styles from './closing-card.module.css';

export function ClosingCard({ figure }: { readonly figure: string | undefined }) {
  const run = useSimulation();
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const closing = useTask([run, figure], tellClosing).value;
  const slide = useMemo(() => closing && size && closingSlide(closing, size), [closing, size]);
  useEffect(leaveWhenPointedAt, []);
  const button = (panel: Box, words: string, act: () => void) => {
    const onClick = () => {
      const scene = box.current?.parentElement;
      flushSync(act);
      // The button is gone, so the keyboard goes on in the figure.
      scene?.querySelector<SVGElement>('[tabindex="0"]')?.focus({ preventScroll: true });
    };
    const { x: left, y: top, width, height } = panel;
    return (
      <button type="button" style={{ left, top, width, height, fontSize: slide?.em }} onClick={onClick}>
        <span style={{ height: slide?.headHeight }}>{words}</span>
      </button>
    );
  };
  return (
    <div ref={box} className={styles.room}>
      {closing && slide && (
        <section className={styles.slide} aria-label={strings.summary} data-closing>
          <svg {...size} role="img" aria-label={slide.words}>
            {slide.layers.map(drawnLayer)}
          </svg>
          {button(slide.panels.why, strings.goThere, () => session.seek(closing.at))}
          {button(slide.panels.end, strings.showFigure, dismissClosingSlide)}
        </section>
      )}
    </div>
  );
}

/** A selection, a menu and an armed tool are about something in the figure. */
function leaveWhenPointedAt(): () => void {
  const stops = [
    session.subscribe((now, before) => now.selection && now.selection !== before.selection && dismissClosingSlide()),
    useUi.subscribe(
      (now, before) => (now.aim || (now.popover && now.popover !== before.popover)) && dismissClosingSlide(),
    ),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
