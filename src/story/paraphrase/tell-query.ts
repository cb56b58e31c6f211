/** A query in words, so that its writer can see what was understood. */

import * as strings from '#strings/paraphrase.ts';
import type { Bound, Operand } from '../../core/scenario/query/event-query.ts';
import type { Phrase, Quantity, Query, Rows } from '../../core/scenario/query/query.ts';
import { tellConstant, tellExpression } from './tell-expression.ts';
import { tellSelection } from './tell-selection.ts';

export function tellQuery(query: Query): string {
  if (query.kind === 'term') return tellTerm(query.term);
  const [denied] = query.kind === 'not' ? query.parts : [];
  return denied?.kind === 'term' && denied.term.kind === 'claims'
    ? strings.someBroken
    : tellExpression(query, tellQuery);
}

function tellTerm(term: Phrase | Quantity): string {
  switch (term.kind) {
    case 'claims':
      return strings.noneBroken;
    case 'claim':
      return term.broken ? strings.isBroken(term.claim) : strings.isNotBroken(term.claim);
    case 'upheld':
      return strings.isUpheld(term.claim);
    case 'situation':
      return strings.occurs(term.situation);
    case 'changed':
      return strings.isChanged(term.rule ? strings.quoted(term.rule) : strings.anyRule);
    case 'flaw':
      return strings.isLeftOut(term.flaw ? strings.quoted(term.flaw) : strings.anyRule);
    case 'order':
      return (term.order === 'before' ? strings.happenedBefore : strings.isConcurrent)(
        tellEvents(term.one),
        tellEvents(term.other),
      );
    case 'some':
      return tellEvents(term.events);
    case 'measure':
      return term.name.replace(/^\p{Lu}(?=\p{Ll}| )/u, (letter) => letter.toLowerCase());
    case 'text':
      return strings.quoted(term.text);
    case 'field':
      return term.field === 'at' ? tellEvents(term.event) : strings.fieldAt(term.field, tellEvents(term.event));
    case 'count':
      return strings.count(tellEvents(term.events));
    case 'gap':
      return strings.gap(tellEvents(term.events));
    case 'aggregate': {
      const phrases = {
        count: strings.values,
        different: strings.different,
        sum: strings.sum,
        smallest: strings.smallest,
        largest: strings.largest,
        median: strings.median,
      };
      return strings.whenever(phrases[term.by](term.field), tellEvents(term.events));
    }
  }
}

/** A clause for a selection, and a noun for one event. */
export function tellEvents(rows: Rows): string {
  switch (rows.kind) {
    case 'selection':
      return rows.bounds.reduce(withBound, tellSelection(rows.selection, tellOperand));
    case 'nth':
      if (rows.place > 1) return strings.nth(rows.place, tellEvents(rows.events));
      return (rows.place < 0 ? strings.last : strings.first)(tellEvents(rows.events));
    case 'near':
      return strings.near(tellConstant(rows.at, 'time'), tellEvents(rows.events));
    case 'cause':
      return strings.cause(tellEvents(rows.of));
    case 'violation':
      return strings.first(rows.claim ? strings.isBroken(rows.claim) : strings.someBroken);
  }
}

function withBound(clause: string, bound: Bound): string {
  if (bound.kind === 'in')
    return strings.between(clause, tellConstant(bound.first, 'time'), tellConstant(bound.last, 'time'));
  const what = typeof bound.what === 'number' ? tellConstant(bound.what, 'time') : `(${tellEvents(bound.what)})`;
  return (bound.kind === 'after' ? strings.after : strings.before)(clause, what);
}

function tellOperand(operand: Operand): string {
  return 'role' in operand ? strings.withRole(operand.role) : 'field' in operand ? operand.field : operand.text;
}
