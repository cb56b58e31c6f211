/** The row of actions beside what was pressed. An action that does not apply keeps its place, and says why. */
import { Ellipsis } from 'lucide-react';
import { type KeyboardEvent, useId, useState } from 'react';
import * as strings from '#strings/popover.ts';
import controls from '../../../views/ui/controls.module.css';
import { useOpen } from '../../document/open/open.ts';
import { expandPopover } from '../../document/session/ui.ts';
import type { Offer } from '../offers/offer.ts';
import styles from './action-row.module.css';
import { useTaskWarning } from './offer-buttons.tsx';

export interface RowAction extends Pick<Offer, 'title' | 'verb' | 'obstacle' | 'note'> {
  readonly press: () => void;
}

interface ActionRowProps {
  readonly actions: readonly (RowAction | (RowAction & Offer))[];
  /** For each place, the words that it can show. It is as wide as the widest, so that its neighbours stay put. */
  readonly words?: readonly (readonly string[])[];
  readonly name?: string;
  /** What was pressed, if the picture leaves doubt. It gives way to a reason. */
  readonly subject?: string | undefined;
  /** False: the row has everything, and so no "…". */
  readonly hasPanel?: boolean;
}

export function ActionRow({ actions, words = [], name, subject, hasPanel = true }: ActionRowProps) {
  const id = useId();
  const [pointed, setPointed] = useState<number>();
  const warning = useTaskWarning(actions.filter((action) => 'edit' in action));
  const isPresented = useOpen((state) => state.isPresenting);
  const reasons = actions.map(reasonOf);
  return (
    <fieldset className={styles.row} data-presented={isPresented} aria-label={name} onKeyDown={moveFocus}>
      {actions.map(({ title, verb = title, obstacle, press }, place) => (
        <button
          // biome-ignore lint/suspicious/noArrayIndexKey: an action is its place
          key={place}
          type="button"
          aria-label={verb === title ? undefined : title}
          aria-disabled={obstacle !== undefined}
          aria-describedby={reasons[place] && `${id}-${place}`}
          data-words={words[place]?.join('\n')}
          onFocus={() => setPointed(place)}
          onPointerEnter={() => setPointed(place)}
          onClick={obstacle === undefined ? press : () => setPointed(place)}
        >
          {verb}
        </button>
      ))}
      {hasPanel && (
        <button
          type="button"
          title={strings.more}
          onFocus={() => setPointed(undefined)}
          onPointerEnter={() => setPointed(undefined)}
          onClick={() => expandPopover('more')}
        >
          <Ellipsis size={18} aria-hidden="true" />
          <span className={controls.unseen}>{strings.more}</span>
        </button>
      )}
      <div className={styles.reasons}>
        {reasons.map((reason, place) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: an action is its place
          <p key={place} id={`${id}-${place}`} hidden={!reason || place !== pointed}>
            {reason}
          </p>
        ))}
        {subject && !reasons[pointed ?? -1] && <p>{subject}</p>}
        {warning && <p>{warning}</p>}
      </div>
    </fieldset>
  );
}

/** Stands in for an action that cannot be made at all. */
export function unavailable(title: string, obstacle: string): RowAction {
  return { title, obstacle, press: () => {} };
}

function reasonOf({ title, obstacle, note }: RowAction): string | undefined {
  return obstacle ?? (note && `${title}. ${note}`);
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const at = buttons.findIndex((button) => button.matches(':focus'));
  const places = { ArrowRight: at + 1, ArrowDown: at + 1, ArrowLeft: at - 1, ArrowUp: at - 1, Home: 0, End: -1 };
  const next = new Map(Object.entries(places)).get(event.key);
  if (next === undefined || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  buttons.at(next % buttons.length)?.focus();
}
