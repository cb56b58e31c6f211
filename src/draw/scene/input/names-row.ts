import type { ProcessId } from '../../../core/model/scenario.ts';

/** Whether `highlight` names a row of a card: `S1.last-heard` by its label, or `S1.2` by its place. */
export function namesRow(highlight: readonly string[], process: ProcessId, label: string, index: number): boolean {
  return highlight.some((one) => {
    if (!one.startsWith(`${process}.`)) return false;
    const row = lettersOf(one.slice(process.length + 1));
    return row === lettersOf(label) || row === String(index + 1);
  });
}

function lettersOf(label: string): string {
  return label.toLowerCase().replace(/[\s_-]/g, '');
}
