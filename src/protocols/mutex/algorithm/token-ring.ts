/**
 * One token goes round, whether or not anybody wants it. Its holder may enter once (Le Lann 1977). The textbooks assume
 * reliable links. Here each link numbers its tokens, or copies made by the network would multiply with every hop.
 */
import { send, step } from './messages.ts';
import type { Algorithm, Next, Node } from './state.ts';

/** The numbers wrap around, so that `verify` has finitely many states. A copy that is 12 rounds late looks new. */
const NUMBERS = 16;
const MAX_AHEAD = 4;

export const tokenRing: Algorithm = {
  title: 'Token ring',
  ask: (state) => [state, []],
  receive(state, { from, payload: { number = 0 } }) {
    const ahead = (number - (state.handled[from] ?? 0) + NUMBERS) % NUMBERS;
    if (ahead === 0 || ahead > MAX_AHEAD) return [state, [step('ignore', {})]];
    return [{ ...state, hasToken: true, handled: { [from]: number } }, []];
  },
  mayEnter: ({ hasToken }) => hasToken,
  release: passToken,
};

export function passToken(state: Node): Next {
  const { sent } = state;
  const next = nextOf(state);
  const number = ((sent[next] ?? 0) + 1) % NUMBERS;
  return [{ ...state, hasToken: false, sent: { [next]: number } }, [send(next, 'Token', { number })]];
}

export function nextOf({ id, processes }: Node): string {
  return processes[(processes.indexOf(id) + 1) % processes.length] ?? id;
}
