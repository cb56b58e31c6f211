/** Previews of a link and of a picture. */

import { useEffect, useState } from 'react';
import * as exportStrings from '#strings/export.ts';
import * as strings from '#strings/share.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { pngOf } from '../../../media/paint.ts';
import { type PictureFile, type PictureOptions, pictureAt, svgOf } from '../../../media/picture-file.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { isStopped } from '../../../store/session/state.ts';
import { keyMoment } from '../../../story/moments/moments.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { shownTheme } from '../../base/browser/theme.ts';
import { RichText } from '../../base/controls/rich-text.tsx';
import { useWithPlayhead } from '../../document/session/session.ts';
import { currentTimelineView } from '../../document/session/timeline-view.ts';
import { useUi } from '../../document/session/ui.ts';
import { useView } from '../../player/picture/use-view.ts';
import styles from './share.module.css';
import { overviewIn } from './style-fields.tsx';
import { useHidesFuture } from './use-start.ts';

/** Smaller than a slide, so that its labels can be read in the dialog. px. */
const SIZE = { width: 720, height: 360 } as const;

/** Without a time it shows the key moment. */
export function RunPreview({ at: wanted }: { readonly at: number | undefined }) {
  const run = useWithPlayhead((state) =>
    state.simulation.status !== 'running' || isStopped(state) ? state.simulation : undefined,
  );
  const view = useView(undefined, false);
  const hasTimeline = useUi(({ shownPane }) => shownPane !== 'stage');
  const figure = overviewIn(view) ?? (hasTimeline ? 'timeline' : view.figure?.id);
  const theme = useUi((state) => shownTheme(state.theme));
  const hidesFuture = useHidesFuture();
  const at = hidesFuture ? (wanted ?? 0) : wanted;
  const { last } = useTask(
    run && [run, at, figure, theme, hidesFuture],
    (whole) => {
      const timeline = figure === 'timeline' && { ...currentTimelineView(), standsAlone: false, hidesFuture };
      return draw(whole, at, { figure, theme, size: SIZE, ...timeline });
    },
    { priority: 'low' },
  );
  return <PicturePreview picture={last?.value} name={strings.preview} />;
}

function* draw(run: Simulation, at: number | undefined, options: PictureOptions): Pieces<PictureFile> {
  const time = at ?? (yield* keyMoment(run))?.at ?? 0;
  return yield* pictureAt(run, Math.min(time, run.reached), options);
}

/** Shown as a PNG, because an SVG image cannot use the page's fonts. */
export function PicturePreview({
  picture,
  name,
}: {
  readonly picture: PictureFile | undefined;
  readonly name: string;
}) {
  const [url, setUrl] = useState('');
  useEffect(() => {
    if (picture === undefined) return;
    let isCurrent = true;
    pngOf(picture).then(
      (png) => isCurrent && setUrl(URL.createObjectURL(png)),
      () => isCurrent && setUrl(`data:image/svg+xml,${encodeURIComponent(svgOf(picture))}`),
    );
    return () => {
      isCurrent = false;
    };
  }, [picture]);
  // Not at once: an image that is removed may still be loading.
  useEffect(() => () => void setTimeout(() => URL.revokeObjectURL(url), 10_000), [url]);
  return url === '' ? <p className={controls.nothing}>{exportStrings.computing}</p> : <img src={url} alt={name} />;
}

export function StepPreview({ lesson, step }: { readonly lesson: Lesson; readonly step: number }) {
  return (
    <div className={styles.step}>
      <h3>{lesson.title}</h3>
      <p className={controls.hint}>{strings.step(step + 1)}</p>
      <RichText text={lesson.steps[step]?.text ?? ''} />
    </div>
  );
}
