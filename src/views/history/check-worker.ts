/** Checks the history of a long run beside the page. It is sent the operations in parts, then asked for pages. */
import { checkHistory } from '../../check/check-history.ts';
import type { HistoryVerdict } from '../../check/verdict.ts';
import type { Operation } from '../../sim/trace-event.ts';
import { checkedPage, pageAround } from './checked-page.ts';

const operations: Operation[] = [];
let verdict: HistoryVerdict | undefined;

addEventListener('message', ({ data }: MessageEvent<readonly Operation[] | number>) => {
  if (typeof data !== 'number') return void operations.push(...data);
  if (verdict !== undefined) return postMessage(checkedPage(verdict, data));
  verdict = checkHistory(operations, { model: 'linearizable' });
  // A violation is shown first; from then on the playhead turns the pages.
  const conflict = verdict.verdict === 'violated' ? verdict.conflict.at(-1) : undefined;
  postMessage(checkedPage(verdict, conflict === undefined ? data : pageAround(conflict, operations.length)));
});
