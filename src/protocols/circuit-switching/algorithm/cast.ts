/** A phone and the senders of files reach one receiver through one switch. */

import type { Cast, ProcessId } from '../../toolkit.ts';

export const PHONE = 'P1';
export const SWITCH = 'X1';
export const RECEIVER = 'R1';
const FIXED = [PHONE, SWITCH, RECEIVER];

export const cast: Cast = {
  kindOf: (process) => (process === SWITCH ? 'switch' : process === RECEIVER ? 'receiver' : 'sender'),
  named: (total) => [
    PHONE,
    ...Array.from({ length: total - FIXED.length }, (_, index) => `S${index + 1}`),
    SWITCH,
    RECEIVER,
  ],
  check: (processes) =>
    FIXED.every((id) => processes.includes(id))
      ? undefined
      : 'the phone P1, the switch X1 and the receiver R1 must be there',
};

/** With the phone, in the order of their slots. */
export function sendersIn(processes: readonly ProcessId[]): readonly ProcessId[] {
  return processes.filter((id) => cast.kindOf(id) === 'sender');
}
