/** Where the parts of a slide go, in the file and in its preview. Lengths are px, at 96 to the inch. */
import type { Box } from '../core/base/geometry.ts';
import { contained } from '../draw/drawing.ts';
import { plainText } from '../draw/sentence.ts';
import { FONTS, wrapped } from '../draw/text.ts';
import type { Format, Slide } from './slides.ts';

export const PAGE = { width: 1280, height: 720 };
const TITLE = { x: 48, y: 24, width: 1184, height: 92 };
export const FOOTER = { x: 48, y: 680, width: 860, height: 24 };
export const LINK = { ...FOOTER, x: 920, width: 260 };
const CONTENT = { x: 48, y: 120, width: 1184, height: 552 };
const BESIDE_TEXT = { ...CONTENT, x: 412, width: 820 };

export const LAYOUTS = {
  Picture: { title: TITLE, body: undefined, picture: CONTENT },
  'Text and picture': { title: TITLE, body: { ...CONTENT, width: 344 }, picture: BESIDE_TEXT },
  Text: { title: TITLE, body: CONTENT, picture: undefined },
  Title: {
    title: { x: 120, y: 170, width: 1040, height: 130 },
    body: { x: 120, y: 310, width: 1040, height: 340 },
    picture: undefined,
  },
} as const;

export const DECK: Format = {
  picture: { width: CONTENT.width, height: CONTENT.height },
  pictureBesideText: { width: BESIDE_TEXT.width, height: BESIDE_TEXT.height },
  maxMoments: 60,
  showsAnswers: true,
};

export const FONT_SIZES = { title: 32, body: 24, footer: 16, least: 8 };
const TITLE_SLIDE_SIZES = { title: 56, body: 30 };
export const PARAGRAPH_GAP = 12;
const LINE_HEIGHT = 1.3;

export interface SlideLayout {
  readonly name: keyof typeof LAYOUTS;
  readonly title: Box;
  readonly titleSize: number;
  readonly body: (Box & { readonly fontSize: number }) | undefined;
  readonly picture: Box | undefined;
}

export function layOutSlide(slide: Slide): SlideLayout {
  const paragraphs = [...slide.body, ...slide.choices];
  const content = slide.picture === undefined ? 'Text' : paragraphs.length === 0 ? 'Picture' : 'Text and picture';
  const name = slide.isTitle ? 'Title' : content;
  const sizes = slide.isTitle ? TITLE_SLIDE_SIZES : FONT_SIZES;
  const { title, body, picture } = LAYOUTS[name];
  return {
    name,
    title,
    titleSize: fittingSize([plainText(slide.title)], title, sizes.title),
    body: body && { ...body, fontSize: fittingSize(paragraphs, body, sizes.body) },
    picture: picture && slide.picture && contained(slide.picture.width / slide.picture.height, picture),
  };
}

/** The largest font size up to `largest` at which the text fits. PowerPoint shrinks text only when it is edited. */
export function fittingSize(paragraphs: readonly string[], box: Box, largest: number): number {
  for (let size = largest; size > FONT_SIZES.least; size -= 1) {
    const lines = paragraphs.flatMap((text) => wrapped(text, { ...FONTS.strong, size }, box.width));
    if (lines.length * size * LINE_HEIGHT + (paragraphs.length - 1) * PARAGRAPH_GAP <= box.height) return size;
  }
  return FONT_SIZES.least;
}
