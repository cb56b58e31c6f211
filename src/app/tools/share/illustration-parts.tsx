/** A picture and its sentence on the page, for previews and for print. */

import { useEffect, useRef } from 'react';
import { withUnbrokenVectors } from '../../../core/model/trace/logical-clock.ts';
import { fileTheme, type Shade } from '../../../draw/palette.ts';
import type { SentencePart } from '../../../draw/sentence.ts';
import type { Illustration } from '../../../media/illustrator.ts';
import { rasterize } from '../../../media/paint.ts';
import styles from './media.module.css';

interface PaintedProps {
  readonly picture: Illustration;
  readonly alt: string;
  /** Pixels for each pixel of the picture. Left out: as many as the screen shows. */
  readonly density?: number | undefined;
}

export function Painted({ picture, alt, density }: PaintedProps) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    let isCurrent = true;
    const { width } = picture;
    const onScreen = ((box.current?.clientWidth || width) * Math.max(devicePixelRatio, 2)) / width;
    void rasterize(picture, density ?? onScreen).then((canvas) => isCurrent && box.current?.replaceChildren(canvas));
    return () => {
      isCurrent = false;
    };
  }, [picture, density]);
  return <div ref={box} className={styles.painted} role="img" aria-label={alt} />;
}

export function ColoredSentence({ parts, theme }: { readonly parts: readonly SentencePart[]; readonly theme: Shade }) {
  return parts.map(({ text, color }) =>
    color === undefined ? (
      withUnbrokenVectors(text)
    ) : (
      <b key={color} style={{ color: fileTheme(theme).color(color) }}>
        {withUnbrokenVectors(text)}
      </b>
    ),
  );
}

export function Paragraphs({ texts }: { readonly texts: readonly string[] }) {
  // biome-ignore lint/suspicious/noArrayIndexKey: texts may repeat, and never move
  return texts.map((text, index) => <p key={index}>{withUnbrokenVectors(text)}</p>);
}
