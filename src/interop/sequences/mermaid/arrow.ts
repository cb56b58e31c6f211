export interface Arrow {
  readonly left: string;
  readonly right: string;
  readonly label: string;
  readonly isReversed: boolean;
  readonly isDashed: boolean;
  readonly isLost: boolean;
  readonly isTwoWay: boolean;
  /** It begins or ends an activation. */
  readonly isActivating: boolean;
}

const FORWARD = /(?:<<)?--?(?:>>?|\)|\|[\\/]|\\\\|\/\/)/;
/** Only half heads point to the left. */
const REVERSED = /(?:[\\/]\||\\\\|\/\/)--?/;
/** Tried last, because a name such as `node-x` holds one. */
const CROSS = /--?x/i;
const NAME = /^[^<>,+-][^<>,]*(?<!-)$/;

/** The parts of a statement such as `A->>+B: label`. */
export function mermaidArrow(statement: string): Arrow | undefined {
  const [head = '', label = ''] = statement.split(/:(.*)/);
  const match = FORWARD.exec(head) ?? REVERSED.exec(head) ?? CROSS.exec(head);
  if (match === null || head === statement) return undefined;
  const [arrow] = match;
  const after = head.slice(match.index + arrow.length).trim();
  // `()` joins the arrow to the middle of a lifeline.
  const left = head
    .slice(0, match.index)
    .replace(/\(\) ?$/, '')
    .trim();
  const right = after.replace(/^(?:[+-]|\(\)) ?/, '');
  if (!NAME.test(left) || !NAME.test(right)) return undefined;
  return {
    left,
    right,
    label,
    isReversed: arrow.endsWith('-'),
    isDashed: arrow.includes('--'),
    isLost: CROSS.test(arrow),
    isTwoWay: arrow.startsWith('<<'),
    isActivating: /^[+-]/.test(after),
  };
}
