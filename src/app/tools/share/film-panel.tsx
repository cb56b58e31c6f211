/** Share → GIF and video: a preview that plays the film's own frames, and the two files. */

import { Pause, Play } from 'lucide-react';
import { type ReactNode, useMemo, useState } from 'react';
import * as strings from '#strings/media.ts';
import { plainText } from '../../../draw/sentence.ts';
import { encodeFilm, type ReportProgress } from '../../../media/encode-film.ts';
import { type Film, planFilm } from '../../../media/film.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import controls from '../../../views/ui/controls.module.css';
import { useTimeout } from '../../../views/ui/use-timeout.ts';
import { Button } from '../../base/controls/button.tsx';
import { type Download, Downloads } from './downloads.tsx';
import { Painted } from './illustration-parts.tsx';
import styles from './media.module.css';
import type { PanelProps } from './panel-props.ts';
import { FigureField, ThemeField, useStyle } from './style-fields.tsx';

export function FilmPanel(props: PanelProps) {
  const { run, title } = props;
  const [style, setStyle] = useStyle(props, false);
  const film = useTask([run, style], planFilm, { priority: 'low' }).value;
  const downloads: readonly Download[] = [
    { label: strings.downloadGif, make: film && ((report) => makeGif(film, report)) },
    { label: strings.downloadVideo, make: film && ((report) => makeVideo(film, report)) },
  ];
  return (
    <div className={styles.panel}>
      <p className={controls.hint}>
        {strings.aboutFilm} {film && film.omitted > 0 && strings.omitted(film.omitted)}
      </p>
      <Downloads title={title} downloads={downloads} />
      <FilmPreview film={film}>
        <FigureField hasMaps={false} protocol={run.protocol} style={style} onChange={setStyle} />
        <ThemeField style={style} onChange={setStyle} />
      </FilmPreview>
    </div>
  );
}

async function makeGif(film: Film, report: ReportProgress): Promise<readonly [Blob, string]> {
  const { gifEncoder } = await import('../../../media/gif.ts');
  return [await encodeFilm(film, gifEncoder(film.theme), report), 'gif'];
}

async function makeVideo(film: Film, report: ReportProgress): Promise<readonly [Blob, string]> {
  const { videoEncoder } = await import('../../../media/video.ts');
  const file = await encodeFilm(film, await videoEncoder(), report);
  return [file, file.type === 'video/mp4' ? 'mp4' : 'webm'];
}

function FilmPreview({ film, children }: { readonly film: Film | undefined; readonly children: ReactNode }) {
  const [chosen, setPlace] = useState<number>();
  const [isPlaying, setPlaying] = useState(false);
  const frames = film?.frames ?? [];
  // It opens on a moment in the middle, which says more than the empty start.
  const place =
    chosen ?? frames.findIndex(({ towards }, index) => towards === undefined && index + 1 >= frames.length / 2);
  const frame = frames[place];
  const picture = useMemo(() => frame && film?.draw(frame), [film, frame]);
  const advance = () => setPlace((place + 1) % frames.length);
  useTimeout(isPlaying && (frame?.durationMs ?? false), advance, [frame, place]);
  const toggle = () => {
    setPlace(chosen ?? 0);
    setPlaying(!isPlaying);
  };
  return (
    <>
      <div className={styles.screen}>
        {frame && picture ? <Painted picture={picture} alt={plainText(frame.sentence)} /> : strings.drawing}
      </div>
      <div className={styles.fields}>
        <div className={styles.pager}>
          <Button onClick={toggle}>
            {isPlaying ? <Pause size={16} /> : <Play size={16} />}
            {isPlaying ? strings.pausePreview : strings.playPreview}
          </Button>
          {film && strings.length(Math.round(frames.reduce((ms, { durationMs }) => ms + durationMs, 0) / 1000))}
        </div>
        {children}
      </div>
    </>
  );
}
