/** What marks add over the player's picture. It is loaded only for a run with marks, or a presentation. */

import { useEffect, useRef } from 'react';
import { drawPenStrokes, plainMarkable } from '../../../draw/marks/pen-strokes.ts';
import { marksIn } from '../../../story/marks/visibility.ts';
import { drawn } from '../../../views/shapes.tsx';
import controls from '../../../views/ui/controls.module.css';
import { useSize } from '../../../views/ui/use-size.ts';
import { useOpen } from '../../document/open/open.ts';
import { useSession } from '../../document/session/session.ts';
import { showView } from '../../document/session/ui.ts';
import { useMoment } from '../picture/use-moment.ts';
import { LostNotice } from './lost-notice.tsx';
import styles from './marks.module.css';
import { Pen } from './pen.tsx';

/** `view`: the shown figure's id, or `timeline`. */
export function OverPicture({ view }: { readonly view: string }) {
  const isPresenting = useOpen((state) => state.isPresenting);
  const hasMarks = useSession(({ simulation }) => simulation.scenario.marks !== undefined);
  return (
    <>
      {hasMarks && <OfMoment view={view} />}
      {isPresenting && <Pen view={view} />}
      <LostNotice />
    </>
  );
}

/** Switches to the moment's view. It also has the notes for a screen reader, and the strokes that have no target. */
function OfMoment({ view }: { readonly view: string }) {
  const { moment } = useMoment();
  const wanted = moment?.marks?.findLast(({ kind }) => kind === 'view')?.view;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each moment switches once, and the user may switch back
  useEffect(() => {
    if (wanted !== undefined) showView(wanted);
  }, [wanted, moment?.at]);
  const sheet = useRef<HTMLDivElement>(null);
  const size = useSize(sheet);
  return (
    <div ref={sheet} className={styles.sheet}>
      <svg aria-hidden="true">{size && drawn(drawPenStrokes(marksIn(moment, view), plainMarkable(view, size)))}</svg>
      <ul className={controls.unseen}>
        {[...new Set(marksIn(moment, view).flatMap(({ kind, text }) => (kind === 'note' ? text : [])))].map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </div>
  );
}
