/** A form for a write or a read with a chosen key, value and client. It stays open for the next request. */

import { type FormEvent, useState } from 'react';
import { send } from '#strings/popover.ts';
import * as strings from '#strings/tool-bar.ts';
import { read, write } from '#strings/topic-controls.ts';
import { printOperation } from '../../../core/scenario/text/print.ts';
import { Select } from '../../../views/ui/select.tsx';
import { useScenario, useSession } from '../../document/session/session.ts';
import { useNames } from '../../document/session/use-names.ts';
import { nextValue } from '../offers/request-offers.ts';
import { sendOffer } from '../offers/sender.ts';
import { editPoint, takeOffer } from '../offers/take-offer.ts';
import { Hint } from './armed-tool.tsx';
import styles from './tool-bar.module.css';

const OPERATIONS = [
  { id: 'write', title: write },
  { id: 'read', title: read },
] as const;

export function useOperations() {
  const { operations } = useSession(({ simulation }) => simulation.protocol);
  return OPERATIONS.filter(({ id }) => operations.includes(id));
}

export function RequestForm({ onClose }: { readonly onClose: () => void }) {
  const scenario = useScenario();
  const named = useNames();
  const operations = useOperations();
  const [op, setOp] = useState(operations[0]?.id ?? 'read');
  const [key, setKey] = useState(scenario.workload.find((one) => one.key !== '')?.key ?? 'x');
  const [value, setValue] = useState('');
  const [client, setClient] = useState('');
  const [error, setError] = useState<string>();
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const written = op === 'write' && { value: value.trim() || nextValue(scenario) };
    const operation = printOperation({ op, key: key.trim(), ...written });
    const offer = sendOffer(editPoint(), { operation, client: client || undefined });
    setError(offer.obstacle);
    if (offer.obstacle === undefined) takeOffer(offer, { says: offer.note });
  };
  return (
    <Hint onClose={onClose} closeText={strings.done} note={error}>
      <form onSubmit={submit}>
        <Select aria-label={strings.operation} value={op} choices={operations} onChoose={setOp} />
        <label>
          {strings.key} <input required value={key} onChange={({ target }) => setKey(target.value)} />
        </label>
        <label>
          {strings.value}{' '}
          <input
            disabled={op === 'read'}
            value={value}
            placeholder={nextValue(scenario)}
            onChange={({ target }) => setValue(target.value)}
          />
        </label>
        <Select
          aria-label={strings.client}
          value={client}
          choices={[{ id: '', title: strings.anyClient }, ...scenario.clients.map((id) => ({ id, title: named(id) }))]}
          onChoose={setClient}
        />
        <button type="submit" className={styles.go}>
          {send}
        </button>
      </form>
    </Hint>
  );
}
