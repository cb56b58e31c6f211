/** Lets a client start an operation at the playhead: by a button for each operation, or as scenario text. */
import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import styles from '../../../views/ui/controls.module.css';
import { closePopover } from '../../document/session/ui.ts';
import { requestOffer } from '../offers/request-offers.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { type OfferButton, OfferButtons } from './offer-buttons.tsx';

interface ClientRequestProps {
  readonly client: ProcessId;
  readonly offers: readonly OfferButton[];
}

export function ClientRequest({ client, offers }: ClientRequestProps) {
  const [text, setText] = useState((offers.find(({ title }) => title.startsWith('write ')) ?? offers[0])?.title ?? '');
  const [error, setError] = useState('');
  const send = () => {
    const offer = requestOffer(editPoint(), client, text.trim());
    if (offer.obstacle !== undefined) return setError(offer.obstacle);
    takeOffer(offer);
    closePopover();
  };
  return (
    <>
      <OfferButtons offers={offers} name={strings.actionsOf(client)} />
      <form
        className={styles.row}
        onSubmit={(event) => {
          event.preventDefault();
          send();
        }}
      >
        <input
          className={styles.field}
          aria-label={strings.operationOf(client)}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <button type="submit" className={styles.button}>
          {strings.send}
        </button>
        {error !== '' && (
          <span role="alert" className={styles.error}>
            {error}
          </span>
        )}
      </form>
    </>
  );
}
