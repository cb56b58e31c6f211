/** Sentences for the steps that all protocols share. */
import * as strings from '#strings/world.ts';
import type { Json } from '../scenario.ts';

/** For the `give-up` step of `retryingClient`. */
export function tellGiveUp(process: string): string {
  return strings.givesUp(process);
}

/** `counter` is the role's term or epoch, e.g. `['term', 2]`. */
export function tellRole(process: string, role: string, counter: readonly [name: string, number: Json] | undefined) {
  if (counter === undefined) return strings.hasRole(process, role);
  const [name, value] = counter;
  const number = numberText(value);
  return name === 'term'
    ? strings.hasRoleInTerm(process, role, number)
    : strings.hasRoleIn(process, role, name, number);
}

/** `3`, or `2.P1` for a ballot that includes its proposer. */
function numberText(number: Json): string {
  return typeof number === 'object' && number !== null ? Object.values(number).join('.') : String(number);
}
