/** Work that nobody waits for, each piece for a place on the page: from the top down, with time for the page between them. */
import { nextTask } from '../../shell/gently.ts';

const waiting = new Map<Element, () => Promise<void> | undefined>();
let working = false;

export function inTurn(place: Element, work: () => Promise<void> | undefined): void {
  waiting.set(place, work);
  if (!working) void workOn();
}

async function workOn(): Promise<void> {
  working = true;
  await nextTask(); // the others that were asked for at the same time
  while (waiting.size > 0) {
    const place = [...waiting.keys()].reduce(higher);
    const work = waiting.get(place);
    waiting.delete(place);
    await work?.()?.catch(() => {}); // a card without its picture says all the same
    await nextTask();
  }
  working = false;
}

function higher(one: Element, other: Element): Element {
  return one.compareDocumentPosition(other) & Node.DOCUMENT_POSITION_PRECEDING ? other : one;
}
