/** Presentation mode: the player in full screen, with large text and a highlighted pointer. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/presenter.ts';
import { ToolsPlace } from '../../../views/timeline/tools-place.ts';
import shared from '../../../views/ui/controls.module.css';
import { useOpen } from '../../document/open/open.ts';
import { usePresenting } from '../../document/open/presenting.ts';
import { followFullScreen } from './full-screen.ts';
import { listenForPresenterKeys } from './keys.ts';
import { NotedSentences } from './noted-sentences.tsx';
import { Pointer } from './pointer.tsx';
import styles from './presenter.module.css';
import { QrOverlay } from './qr-overlay.tsx';
import { Slide } from './slide.tsx';
import { handleRemote, resetQuestion, shareSlides, useNotes } from './slides.ts';
import { Toolbar } from './toolbar.tsx';
import { useIsResting } from './use-is-resting.ts';

export function Presenter() {
  const { blank, code } = usePresenting();
  const hasNotes = useNotes(({ isOpen }) => isOpen);
  const isPlainRun = useOpen(({ lesson }) => lesson === undefined);
  const isResting = useIsResting();
  const [toolsPlace, setToolsPlace] = useState<HTMLElement | null>(null);
  useEffect(resetQuestion, []);
  useEffect(shareSlides, []);
  useEffect(followFullScreen, []);
  useEffect(listenForPresenterKeys, []);
  return (
    <main
      className={`${shared.column} ${styles.presentation}`}
      aria-label={strings.presentation}
      data-resting={isResting}
    >
      <ToolsPlace value={toolsPlace}>
        <Slide />
      </ToolsPlace>
      <Toolbar toolsRef={setToolsPlace} />
      <Pointer />
      {hasNotes && isPlainRun && <NotedSentences />}
      {code && <QrOverlay />}
      {blank && (
        <button
          type="button"
          className={styles.blank}
          aria-label={strings.showTheRunAgain}
          onClick={() => handleRemote({ kind: 'blank' })}
        />
      )}
    </main>
  );
}
