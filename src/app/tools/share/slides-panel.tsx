/** Share → Slides: a preview to page through, and the PowerPoint file. */

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type CSSProperties, useState } from 'react';
import * as listingStrings from '#strings/listing.ts';
import * as strings from '#strings/media.ts';
import type { Box } from '../../../core/base/geometry.ts';
import { colorsOf, type Shade } from '../../../draw/palette.ts';
import type { ReportProgress } from '../../../media/encode-film.ts';
import { rasterize } from '../../../media/paint.ts';
import { ruleSlides } from '../../../media/rule-slides.ts';
import { DECK, FONT_SIZES, layOutSlide, PAGE } from '../../../media/slide-layout.ts';
import { hasLongLink, MAX_DECK_LINK_LENGTH, type Slide } from '../../../media/slides.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import controls from '../../../views/ui/controls.module.css';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { Downloads } from './downloads.tsx';
import { ColoredSentence, Painted, Paragraphs } from './illustration-parts.tsx';
import { LessonDecks } from './lesson-decks.tsx';
import styles from './media.module.css';
import type { PanelProps } from './panel-props.ts';
import { FigureField, ThemeField, useStyle } from './style-fields.tsx';
import { lessonTitleSlide, titleSlide } from './title-slide.ts';
import { linkerFor, useDeck } from './use-deck.ts';

/** Pixels for each pixel of a slide, which makes it 3,840 wide. */
const DENSITY = 3;

export function SlidesPanel(props: PanelProps) {
  const { run, title, lesson, linkToStep } = props;
  const [style, setStyle] = useStyle(props);
  const linkTo = linkerFor(props, style);
  const [place, setPlace] = useState(0);
  const deck = useDeck(props, style, DECK);
  if (deck?.ok === false) return <Alert>{deck.error}</Alert>;
  const { slides: drawn = [], omitted = 0 } = deck?.value ?? {};
  const first = lesson ? lessonTitleSlide(lesson, linkToStep()) : titleSlide(run, title, linkTo());
  const rules = lesson ? [] : ruleSlides(run, style.theme, linkTo());
  const slides = deck ? [first, ...drawn, ...rules] : [];
  const aboutRun = isOverview(style.figure) ? strings.aboutMapSlide : strings.aboutSlides;
  const slide = slides[place];
  const turn = (by: number) => slide && setPlace((place + by + slides.length) % slides.length);
  const make = async (report: ReportProgress) => {
    const { writePptx } = await import('../../../media/pptx.ts');
    const file = await writePptx(slides, title, style.theme, async (picture, index) => {
      await report(index / slides.length);
      return (await rasterize(picture, (DENSITY * DECK.picture.height) / picture.height)).toDataURL();
    });
    return [file, 'pptx'] as const;
  };
  return (
    <div className={styles.panel}>
      <p className={controls.hint}>
        {lesson === undefined ? aboutRun : strings.aboutLessonSlides} {rules.length > 0 && listingStrings.deckHasRules}{' '}
        {omitted > 0 && strings.omitted(omitted)}{' '}
        {slide && (lesson ? slide.link : props.linkTo()) === undefined && strings.noLinks}
        {slides.some(hasLongLink) && strings.longLinks(MAX_DECK_LINK_LENGTH)}
      </p>
      <Downloads title={title} downloads={[{ label: strings.downloadSlides, make: deck && make }]} />
      {lesson === undefined && <LessonDecks topic={run.protocol.id} />}
      {slide ? <SlidePreview slide={slide} theme={style.theme} /> : <p className={styles.screen}>{strings.drawing}</p>}
      <div className={styles.fields}>
        <div className={styles.pager}>
          <Button aria-label={strings.previousSlide} onClick={() => turn(-1)}>
            <ChevronLeft size={16} />
          </Button>
          <Button aria-label={strings.nextSlide} onClick={() => turn(1)}>
            <ChevronRight size={16} />
          </Button>
          <span aria-live="polite">{slide && strings.slideOf(place + 1, slides.length)}</span>
        </div>
        {lesson === undefined && <FigureField protocol={run.protocol} style={style} onChange={setStyle} />}
        <ThemeField style={style} onChange={setStyle} />
      </div>
    </div>
  );
}

function SlidePreview({ slide, theme }: { readonly slide: Slide; readonly theme: Shade }) {
  const { title, titleSize, body, picture } = layOutSlide(slide);
  const { surface, ink } = colorsOf(theme);
  return (
    <div className={`${styles.screen} ${styles.slide}`} style={{ background: surface, color: ink }}>
      <div style={placed(title, titleSize)}>
        <ColoredSentence parts={slide.title} theme={theme} />
      </div>
      {body && (
        <div style={placed(body, body.fontSize)}>
          <Paragraphs texts={slide.body} />
          <div className={styles.choices}>
            <Paragraphs texts={slide.choices} />
          </div>
        </div>
      )}
      {picture && slide.picture && (
        <div style={placed(picture)}>
          <Painted picture={slide.picture} alt={slide.picture.alt} />
        </div>
      )}
    </div>
  );
}

function placed({ x, y, width, height }: Box, fontSize = FONT_SIZES.body): CSSProperties {
  const scaled = (px: number) => `${(100 * px) / PAGE.width}cqw`;
  return { left: scaled(x), top: scaled(y), width: scaled(width), height: scaled(height), fontSize: scaled(fontSize) };
}
