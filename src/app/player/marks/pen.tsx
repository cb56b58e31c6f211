/** Freehand drawing over the picture. A stroke becomes a mark of the moment. */

import { least } from 'd3';
import { useRef, useState } from 'react';
import * as strings from '#strings/marks.ts';
import { whatWasDrawn } from '#strings/presenter.ts';
import { type Box, distanceToBox, type Point } from '../../../core/base/geometry.ts';
import type { Markable } from '../../../draw/marks/markable.ts';
import { measureStroke } from '../../../draw/marks/measure-stroke.ts';
import { penStroke, plainMarkable } from '../../../draw/marks/pen-strokes.ts';
import { drawn } from '../../../views/shapes.tsx';
import { pointIn } from '../../../views/ui/on-screen.ts';
import { useDrag } from '../../../views/ui/use-drag.ts';
import { useSize } from '../../../views/ui/use-size.ts';
import { Button } from '../../base/controls/button.tsx';
import { useOpen } from '../../document/open/open.ts';
import { usePresenting } from '../../document/open/presenting.ts';
import { session } from '../../document/session/session.ts';
import { currentMoment, setMarks } from './mark-actions.ts';
import styles from './marks.module.css';
import { shownPictures } from './picture-choices.tsx';

type Stroke = readonly Point[];

/** A lesson is not the user's to change, so its strokes are kept here, by step, until the presentation ends. */
export function Pen({ view }: { readonly view: string }) {
  const isOn = usePresenting((state) => state.pen);
  const step = useOpen(({ lesson }) => lesson?.step);
  const [ofSteps, setOfSteps] = useState<readonly { readonly step: number; readonly points: Stroke }[]>([]);
  const [points, setPoints] = useState<Stroke>([]);
  const sheet = useRef<HTMLDivElement>(null);
  const size = useSize(sheet) ?? { width: 1, height: 1 };
  const { handlers } = useDrag<Point[]>({
    grab: (event) => {
      session.pause();
      return [pointIn(sheet.current, event)];
    },
    onMove: (held, _, event) => {
      held.push(pointIn(sheet.current, event));
      setPoints([...held]);
    },
    onDrop: (held, _, { currentTarget }) => {
      if (step === undefined) markStroke(held, plainMarkable(view, size), currentTarget.getBoundingClientRect());
      else setOfSteps([...ofSteps, { step, points: held }]);
      setPoints([]);
    },
    onCancel: () => setPoints([]),
  });
  const erase = () => {
    if (step === undefined) setMarks(currentMoment(), [], ({ kind }) => kind === 'pen');
    else setOfSteps(ofSteps.filter((one) => one.step !== step));
  };
  const strokes = [...ofSteps.flatMap((one) => (one.step === step ? [one.points] : [])), points].filter(
    ({ length }) => length > 0,
  );
  return (
    <div ref={sheet} className={styles.sheet} data-pen={isOn}>
      {(isOn || strokes.length > 0) && (
        <svg role="img" aria-label={whatWasDrawn} {...handlers}>
          {drawn(strokes.map((one) => penStroke(one, size)))}
        </svg>
      )}
      {isOn && <Button onClick={erase}>{strings.erase}</Button>}
    </div>
  );
}

/** `points` are in the units of `sheet`, which lies at `onScreen`. The stroke goes to the picture in which it begins. */
function markStroke(points: Stroke, sheet: Markable, onScreen: Box): void {
  const inWindow = points.map((point) => mapped(point, sheet.frame, onScreen));
  const picture = least(shownPictures(), (one) => distanceToBox(inWindow[0] ?? onScreen, one.onScreen)) ?? {
    ...sheet,
    onScreen,
  };
  const stroke = measureStroke(
    inWindow.map((point) => mapped(point, picture.onScreen, picture.frame)),
    picture,
  );
  setMarks(currentMoment(), [{ kind: 'pen', view: picture.view, ...stroke }]);
}

function mapped({ x, y }: Point, from: Box, to: Box): Point {
  return { x: to.x + ((x - from.x) * to.width) / from.width, y: to.y + ((y - from.y) * to.height) / from.height };
}
