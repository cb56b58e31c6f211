/** Share → Handout. While it is open, the browser prints the handout instead of the page. */

import { createPortal } from 'react-dom';
import * as strings from '#strings/media.ts';
import type { Deck, Format } from '../../../media/slides.ts';
import controls from '../../../views/ui/controls.module.css';
import { Alert } from '../../base/controls/alert.tsx';
import { Button } from '../../base/controls/button.tsx';
import { QrCode } from '../../base/controls/qr-code.tsx';
import sheet from './handout.module.css';
import { ColoredSentence, Painted, Paragraphs } from './illustration-parts.tsx';
import styles from './media.module.css';
import type { PanelProps } from './panel-props.ts';
import { FigureField, useStyle } from './style-fields.tsx';
import { linkerFor, useDeck } from './use-deck.ts';

const PICTURE = { width: 560, height: 380 };
/** Six moments fit on a page. */
const HANDOUT: Format = { picture: PICTURE, pictureBesideText: PICTURE, maxMoments: 12, showsAnswers: false };
/** About 390 dpi. */
const PRINT_DENSITY = 2.5;
/** Nobody types a longer address from paper, and its QR code would be too fine. */
const MAX_PRINTED_LINK = 120;

export function HandoutPanel(props: PanelProps) {
  const { run, title, lesson, linkToStep } = props;
  const [style, setStyle] = useStyle(props);
  const linkTo = linkerFor(props, style);
  const deck = useDeck(props, style, HANDOUT);
  if (deck?.ok === false) return <Alert>{deck.error}</Alert>;
  const handout = deck && { title, deck: deck.value, link: lesson === undefined ? linkTo() : linkToStep() };
  return (
    <div className={styles.panel}>
      <p className={controls.hint}>{lesson === undefined ? strings.aboutHandout : strings.aboutLessonHandout}</p>
      <div className={styles.fields}>
        <Button look="primary" disabled={deck === undefined} onClick={() => print()}>
          {strings.print}
        </Button>
        {lesson === undefined && <FigureField protocol={run.protocol} style={style} onChange={setStyle} />}
      </div>
      {handout ? (
        <div className={sheet.preview}>
          <Handout {...handout} />
        </div>
      ) : (
        <p className={styles.screen}>{strings.drawing}</p>
      )}
      {handout &&
        createPortal(
          <div className={sheet.printed}>
            <Handout {...handout} density={PRINT_DENSITY} />
          </div>,
          document.body,
        )}
    </div>
  );
}

interface HandoutProps {
  readonly title: string;
  readonly deck: Deck;
  readonly density?: number;
  readonly link: string | undefined;
}

function Handout({ title, deck, link, density }: HandoutProps) {
  const isShort = link !== undefined && link.length <= MAX_PRINTED_LINK;
  return (
    <article className={sheet.handout}>
      <header>
        <div>
          <h3>{title}</h3>
          {link !== undefined && (
            <a href={link} target="_blank" rel="noreferrer">
              {isShort ? link : strings.openLive}
            </a>
          )}
          {deck.omitted > 0 && <p>{strings.omitted(deck.omitted)}</p>}
        </div>
        {isShort && <QrCode text={link} />}
      </header>
      <ol>
        {deck.slides.map((slide, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: slides never move
          <li key={index}>
            <p className={sheet.sentence}>
              <b>{index + 1}.</b> <ColoredSentence parts={slide.title} theme="light" />
            </p>
            <Paragraphs texts={slide.body} />
            <div className={styles.choices}>
              <Paragraphs texts={slide.choices} />
            </div>
            {slide.picture && <Painted picture={slide.picture} alt={slide.picture.alt} density={density} />}
          </li>
        ))}
      </ol>
    </article>
  );
}
