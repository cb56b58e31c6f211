/** `drop S1>S2` is valid, as a test of a field S1. Its writer meant an arrow. */
import type { Problem } from '../../base/result.ts';
import { quote } from '../../base/sentences.ts';
import type { Scenario } from '../../model/scenario.ts';
import { spelled } from '../../sim/goal/known-words.ts';
import type { ProtocolDefinition } from '../../sim/protocol.ts';
import { messagesIn } from '../../sim/staging/lines.ts';
import { readRole } from '../../sim/staging/roles.ts';

export function arrowWarnings(
  { faults, processes, clients }: Scenario,
  protocol: ProtocolDefinition,
): readonly Problem[] {
  const roles = protocol.roles.map(({ id }) => id);
  const idOf = (word: string) => spelled(word, [...processes, ...clients]);
  const processOf = (word: string) => idOf(word) ?? (readRole(word, roles) && word);
  return faults.flatMap(({ kind, staged }, index) => {
    const text = (staged && messagesIn(staged.line)) ?? '';
    return [...text.matchAll(/\b(\w+) ?([<>]) ?(\w+)/g)].flatMap(([arrow, left = '', sign, right = '']) => {
      const [from, to] = (sign === '>' ? [left, right] : [right, left]).map(processOf);
      if (!from || !to) return [];
      const isAlone = arrow === text;
      const ways = [
        `for the messages between them, write ${kind} ${text.replace(arrow, `from ${from} to ${to}`)}`,
        isAlone && idOf(from) && idOf(to) && `for the first of the run, ${kind} ${from}-${to}.1`,
        isAlone && kind === 'drop' && `for the link, cut ${from}->${to}`,
      ];
      const message = `${quote(arrow)} is read as a comparison, not as two processes: ${ways.filter(Boolean).join('; ')}`;
      return { path: `faults[${index}].message`, message };
    });
  });
}
