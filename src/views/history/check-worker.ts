/** Checks the history of a long run in a worker, and keeps the verdict, so that the page can ask for one part at a time. */
import { expose } from 'comlink';
import { present } from '../../core/base/assert.ts';
import { checkHistory } from '../../core/check/check-history.ts';
import type { HistoryVerdict } from '../../core/check/verdict.ts';
import type { EarlierWrite, Operation } from '../../core/model/trace/trace-event.ts';
import { type CheckedPage, checkedPage, LONG } from '../../draw/history/checked-page.ts';
import { type Excerpt, excerptOf } from '../../draw/history/history-part.ts';

let checked: { readonly verdict: HistoryVerdict; readonly isPaged: boolean } | undefined;

const api = {
  /** Returns the operations of the violation, if the history is drawn in pages. */
  check(operations: readonly Operation[], earlier: readonly EarlierWrite[]): Excerpt | undefined {
    checked = {
      verdict: checkHistory(operations, { model: 'linearizable', earlier }),
      isPaged: operations.length > LONG,
    };
    return checked.isPaged ? excerptOf(operations, checked.verdict) : undefined;
  },
  /** A history of few operations with long values is drawn whole. */
  page(first: number): Partial<CheckedPage> {
    const { verdict, isPaged } = present(checked, 'the verdict: `check` is called first');
    return isPaged ? checkedPage(verdict, first) : { first: 0, verdict };
  },
};
export type CheckApi = typeof api;
expose(api);
