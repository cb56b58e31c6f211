/** A line diff as editor changes, so that unchanged lines keep their decorations and scroll position. */
import { diffLines } from '../../../core/base/line-diff.ts';

export interface LineChange {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

export function changesBetween(before: string, after: string): readonly LineChange[] {
  const changes: LineChange[] = [];
  let at = 0;
  let open: { readonly from: number; readonly lines: string[] } | undefined;
  const close = () => {
    if (open !== undefined) changes.push(changeOf(open.from, at, open.lines, before.length));
    open = undefined;
  };
  for (const { left, right } of diffLines(before.split('\n'), after.split('\n'))) {
    if (left === right) close();
    else {
      open ??= { from: at, lines: [] };
      if (right !== undefined) open.lines.push(right);
    }
    if (left !== undefined) at += left.length + 1;
  }
  close();
  return changes;
}

/** The last line has no trailing newline, so a change that reaches the end includes the preceding one. */
function changeOf(from: number, to: number, lines: readonly string[], length: number): LineChange {
  if (to <= length) return { from, to, insert: lines.map((line) => `${line}\n`).join('') };
  const insert = lines.join('\n');
  if (from === 0) return { from, to: length, insert };
  return { from: from - 1, to: length, insert: lines.length === 0 ? '' : `\n${insert}` };
}
