/** Buttons on the cards of a scene. Each gets a row of its own, so that the layout makes room for it. */

import type { ProcessId } from '../../core/model/scenario.ts';
import type { CardContent } from '../../draw/scene/input/content.ts';
import type { SceneInput } from '../../draw/scene/input/scene-input.ts';
import type { Picture } from '../../draw/scene/picture.ts';
import styles from './scene.module.css';

export interface CardButton {
  readonly text: string;
  /** The accessible name. */
  readonly name: string;
  readonly onPress: () => void;
}

export interface CardControls {
  readonly buttons: readonly CardButton[];
  /** For a card that has no note of its own. */
  readonly note: string;
}

export type Controls = ReadonlyMap<ProcessId, CardControls>;

export function withControls(input: SceneInput, controls: Controls): SceneInput {
  const withRows = (card: CardContent): CardContent => {
    const { buttons = [], note = '' } = controls.get(card.id) ?? {};
    const rows = buttons.map(({ text }) => ({ kind: 'value', label: text, text: '', stable: false }) as const);
    return { ...card, note: card.note || note, rows: [...card.rows, ...rows] };
  };
  return { ...input, content: { ...input.content, cards: input.content.cards.map(withRows) } };
}

/** A card that is too small for all its rows has no buttons. */
export function CardButtons({ picture, controls }: { readonly picture: Picture; readonly controls: Controls }) {
  const { frame, scale, cards } = picture;
  return cards.flatMap(({ content, rows }) =>
    (controls.get(content.id)?.buttons ?? []).map(({ text, name, onPress }, index, { length }) => {
      const box = rows.find(({ row }) => row === content.rows.length - length + index)?.box;
      return (
        box && (
          <button
            key={name}
            type="button"
            className={styles.onCard}
            aria-label={name}
            style={{
              left: (box.x - frame.x) * scale,
              top: (box.y - frame.y) * scale,
              width: box.width * scale,
              height: box.height * scale,
              fontSize: 12 * scale,
            }}
            onClick={onPress}
          >
            {text}
          </button>
        )
      );
    }),
  );
}
