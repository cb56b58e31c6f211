/** Long work in pieces, between which the page draws and answers. */

/** How long one piece may hold the page, ms. */
const PIECE_MS = 8;

export async function gently<Value>(work: Generator<undefined, Value>): Promise<Value> {
  let begun = performance.now();
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    if (performance.now() - begun < PIECE_MS) continue;
    await nextTask();
    begun = performance.now();
  }
}

/** Lets the page draw and answer first. */
export function nextTask(): Promise<void> {
  return new Promise((done) => setTimeout(done));
}
