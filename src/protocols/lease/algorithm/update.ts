/** The value that a holder writes, and the token that it shows. */
import { rulesOver } from '../../toolkit.ts';
import type { LeaseInput } from './options.ts';

interface Writer extends Pick<LeaseInput, 'options' | 'rules'> {
  readonly token: number;
  /** The value that it has read. */
  readonly value: number;
}

const rule = rulesOver(({ rules }: Writer) => rules, {
  token: ['number', 'the token that the client was granted', ({ token }) => token],
  now: ['time', 'the client’s clock'],
  validUntil: ['time', 'the end of the lease, as the client has worked it out'],
});

export const valueToSet = rule('value-to-set', {
  says: 'Every holder sets the same value, whatever it has read.',
  source: 'After Vitillo, Understanding Distributed Systems, “Lease”',
  facts: ['token'],
  gives: 'number',
  is: '7',
});

export function updatedValue(writer: Writer): number {
  return writer.options.update === 'idempotent' ? valueToSet(writer) : writer.value + 1;
}

export const shownToken = rule('shown-token', {
  says: 'A client is honest: it writes with the token that it was granted.',
  source: 'Kleppmann, chapter 8, “Byzantine faults”',
  facts: ['token', 'now', 'validUntil'],
  gives: 'number',
  is: 'token',
});
