/** Reads the exports of a file of English texts. The name of an export is its key. */
import { type ESTree, parseAst } from 'vite';
import type { Parameter } from '../../src/strings/translations.ts';

export interface English {
  readonly key: string;
  /** A fixed text, or the body of a function as it is written. */
  readonly english: string;
  /** undefined: a fixed text. */
  readonly parameters?: readonly Parameter[];
}

export interface Export extends English {
  /** The position of its value in the file. */
  readonly start: number;
  readonly end: number;
}

export interface Exports {
  readonly texts: readonly Export[];
  /** The source of each export that is neither a string, an arrow function nor an object of these. */
  readonly others: readonly string[];
}

export function exportsOf(code: string): Exports {
  const texts: Export[] = [];
  const others: string[] = [];
  const source = ({ start, end }: ESTree.Span) => code.slice(start, end).replace(/\s*\n\s*/g, ' ');
  const read = (key: string, value: ESTree.Node) => {
    const { start, end } = value;
    if (value.type === 'Literal' && typeof value.value === 'string')
      texts.push({ key, english: value.value, start, end });
    else if (value.type === 'ArrowFunctionExpression') {
      const english = source(value.body)
        .replaceAll(/\bsay`/g, '`')
        .replace(/^([`'])(.*)\1$/, '$2');
      texts.push({ key, english, parameters: value.params.map(parameterOf), start, end });
    } else if (value.type === 'ObjectExpression')
      for (const one of value.properties)
        if (one.type === 'Property') read(`${key}.${source(one.key).replaceAll("'", '')}`, one.value);
        else others.push(source(one));
    else others.push(source(value));
  };
  for (const statement of parseAst(code, { lang: 'ts' }).body) {
    if (statement.type !== 'ExportNamedDeclaration' || statement.exportKind === 'type') continue;
    if (statement.declaration?.type !== 'VariableDeclaration') others.push(source(statement));
    else
      for (const { id, init } of statement.declaration.declarations)
        read(/^\w*/.exec(source(id))?.[0] ?? '', init ?? id);
  }
  return { texts, others };
}

function parameterOf(pattern: ESTree.ParamPattern): Parameter {
  if (pattern.type === 'Identifier') return pattern.name;
  if (pattern.type === 'AssignmentPattern') return parameterOf(pattern.left);
  if (pattern.type !== 'ObjectPattern') return [];
  return pattern.properties.flatMap((one) =>
    one.type === 'Property' && one.key.type === 'Identifier' ? [one.key.name] : [],
  );
}
