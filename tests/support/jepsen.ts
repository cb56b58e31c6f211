/** Histories written briefly, and what is said of them. */
import type { HistoryModel } from '../../src/core/check/check-history.ts';
import { beginRecordedCheck } from '../../src/core/check/check-recorded.ts';
import type { HistoryOptions } from '../../src/interop/histories/history-content.ts';
import { readHistory } from '../../src/interop/histories/read-history.ts';

/** `0 write 1; 1 read nil > 1; 2 write 2 > info` as history.txt: each call ends before the next begins. */
export function historyTxt(calls: string): string {
  const lines = calls.split('; ').map((call) => {
    const [, process, f, value, answer = value] = /^(\S+) (\S+) (.*?)(?: > (.*))?$/.exec(call) ?? [];
    const end = answer === 'info' || answer === 'fail' ? `:${answer}\t:${f}\t${value}` : `:ok\t:${f}\t${answer}`;
    return `${process}\t:invoke\t:${f}\t${value}\n${process}\t${end}\n`;
  });
  return lines.join('');
}

export const asEdn = (txt: string) =>
  txt.replace(/^(.*)\t(.*)\t(.*)\t(.*)$/gm, '{:process $1, :type $2, :f $3, :value $4}');

/** The verdict's message, or `refused: ` and why. */
export function said(text: string, model: HistoryModel = 'linearizable', options: HistoryOptions = {}): string {
  const history = readHistory(text, options);
  return history.ok
    ? (beginRecordedCheck(history.value, model).advance(1e6)?.message ?? 'no end')
    : `refused: ${history.error}`;
}
