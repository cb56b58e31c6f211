/** The enlarged player, with the history, a lesson's text or the inspector beside it. */

import { useRef } from 'react';
import shared from '../../../views/ui/controls.module.css';
import { Enlarged } from '../../../views/ui/enlarged.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { useOpen } from '../../document/open/open.ts';
import { usePresenting } from '../../document/open/presenting.ts';
import { useSession } from '../../document/session/session.ts';
import { Player } from '../../player/frame/player.tsx';
import { useView } from '../../player/picture/use-view.ts';
import { InspectorCard } from '../inspector/inspector-card.tsx';
import { LessonPlayer } from '../lesson-reader/lesson-player.tsx';
import { LiveControls } from './live-controls.tsx';
import styles from './presenter.module.css';
import { turnSlide } from './slides.ts';
import { Words } from './words.tsx';

/** Each part is laid out as if the slide had at least this size, in px, and is then scaled to fill the screen. */
const BOX = {
  player: { width: 930, height: 660 },
  lesson: { width: 1024, height: 660 },
  content: { width: 760, height: 520 },
} as const;

/** A run that is shown alone is enlarged until the smallest text of each part has 20 px. */
const MIN_SCALE = { player: 20 / 13, stage: 20 / 11, timeline: 20 / 13 } as const;
/** A window narrower than this, in px, is not a projector and gets no such enlargement. */
const MIN_PROJECTOR_WIDTH = 1024;

export function Slide() {
  const { details, history } = usePresenting();
  const open = useOpen((state) => state.lesson);
  const { pane } = useView(undefined, false);
  const hasControls = useSession(({ recording }) => recording === undefined) && history && !details;
  const container = useRef<HTMLDivElement>(null);
  const size = useSize(container);
  // A slide that is drawn before its scale is known would jump.
  if (size === undefined) return <div ref={container} className={styles.view} />;
  const scaleOf = ({ width, height }: typeof size) => Math.max(Math.min(size.width / width, size.height / height), 1);
  const column = details ? 'details' : open && 'lesson';
  const isAlone = column === undefined && size.width >= MIN_PROJECTOR_WIDTH;
  const fitted = scaleOf(column === 'lesson' ? BOX.lesson : BOX.player);
  const scale = Math.max(fitted, isAlone ? MIN_SCALE.player : 1);
  const contentScale = scaleOf(BOX.content) / scale;
  // Figure and timeline together have no room for large text.
  const pictureScale = pane === 'both' ? fitted / scale : Math.max(isAlone ? MIN_SCALE[pane] / scale : 1, contentScale);
  return (
    <div ref={container} className={styles.view}>
      <Enlarged className={styles.enlarged} scale={scale} data-column={column}>
        {open === undefined ? (
          <Player pictureScale={pictureScale} beside={hasControls && <LiveControls />} />
        ) : (
          <LessonPlayer open={open} onStep={turnSlide} />
        )}
        {details ? (
          <Enlarged scale={contentScale} className={shared.column}>
            <InspectorCard hasGuide />
          </Enlarged>
        ) : (
          open !== undefined && <Words key={open.step} open={open} />
        )}
      </Enlarged>
    </div>
  );
}
