/** Sentences for the steps that all protocols share. */
import * as strings from '#strings/world.ts';
import type { Json } from '../../model/scenario.ts';

/** For the `give-up` step of `retryingClient`. */
export function tellGiveUp(process: string): string {
  return strings.givesUp(process);
}

/** A role's default `says`. A title such as `waits for work` or `has left` is a verb already. */
export function predicateOf(title: string): string {
  if (/^[a-z]+[^su ]s\b/.test(title)) return title;
  return /^(?:client|server|replica|member|database)$/.test(title) ? `is a ${title}` : `is ${title}`;
}

/** `counter` is the role's term or epoch, e.g. `['term', 2]`. */
export function tellRole(process: string, says: string, counter: readonly [name: string, number: Json] | undefined) {
  if (counter === undefined) return strings.hasRole(process, says);
  const [name, value] = counter;
  const number = numberText(value);
  return name === 'term'
    ? strings.hasRoleInTerm(process, says, number)
    : strings.hasRoleIn(process, says, name, number);
}

/** `3`, or `2.P1` for a ballot that includes its proposer. */
function numberText(number: Json): string {
  return typeof number === 'object' && number !== null ? Object.values(number).join('.') : String(number);
}
