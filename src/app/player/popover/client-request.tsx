/** Lets a client start an operation at the playhead, typed as scenario text. */
import { useState } from 'react';
import * as strings from '#strings/popover.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import styles from '../../../views/ui/controls.module.css';
import { closePopover } from '../../document/session/ui.ts';
import { exampleOperations, requestOffer } from '../offers/request-offers.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';

export function ClientRequest({ client }: { readonly client: ProcessId }) {
  const [text, setText] = useState(() => {
    const examples = exampleOperations(editPoint(), client);
    return (examples.find(({ op }) => op === 'write') ?? examples[0])?.text ?? '';
  });
  const [error, setError] = useState('');
  const send = () => {
    const offer = requestOffer(editPoint(), client, text.trim());
    if (offer.obstacle !== undefined) return setError(offer.obstacle);
    takeOffer(offer, { deselects: 'process' });
    closePopover();
  };
  return (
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
  );
}
