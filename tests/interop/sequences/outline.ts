/** Diagrams as short lines that a test can compare. */
import { readSequences } from '../../../src/interop/sequences/read-sequences.ts';
import type { Sequence, Statement } from '../../../src/interop/sequences/sequence.ts';

export const mermaid = (body: string) => `sequenceDiagram\n${body}\n`;
export const plantUml = (body: string) => `@startuml\n${body}\n@enduml\n`;

export function onlySequence(text: string): Sequence {
  const [result, ...others] = readSequences(text);
  if (result === undefined || others.length > 0) throw new Error('not exactly one diagram');
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

/** The statements, then what was skipped. */
export function outline(text: string): string {
  const { participants, statements, skipped } = onlySequence(text);
  const name = (index: number | undefined) => (index === undefined ? '?' : participants[index]);
  const said = (one: Statement): string => {
    if (one.kind === 'departure') return one.id;
    if (one.kind === 'divider') return `== ${one.words}`;
    if (one.kind === 'note') return `note(${one.over.map(name)}) ${one.words}`;
    if (one.kind === 'block')
      return `${one.keyword} ${one.branches.map((branch) => `${branch.label}{${branch.statements.map(said).join(' | ')}}`).join(' ')}`;
    const arrow = `${one.isTwoWay ? '<' : ''}${one.isDashed ? '--' : '-'}${one.isLost ? 'x' : '>'}`;
    return `${name(one.from)}${arrow}${name(one.to)} ${one.words}`.trim();
  };
  return [...statements.map(said), ...skipped.map(({ what, line }) => `${what}@${line}`)].join(' | ');
}
