/** The region `time` of the session's statechart in Graphviz's language, with the transitions that have a description. */
import { createHash } from 'node:crypto';
import type { AnyStateNode } from 'xstate';
import { sessionChart } from '../../src/store/session/chart.ts';

const time = sessionChart.getStateNodeById('#session.time');
const leaves = leavesOf(time);

export const DOT = `digraph {
graph [nodesep=0.5 ranksep=0.45]
node [shape=box style="rounded,filled" fillcolor="#e8edfb" color="#2a5bd7" fontname=Helvetica fontsize=13]
edge [fontname=Helvetica fontsize=12 color="#5b6572" arrowsize=0.7]
"${time.id}" [label="from any state" shape=plain style=""]
${leaves
  .filter((state) => arrowsFrom(state).length > 0)
  .map(({ id, path }) => `"${id}" [label="${path.slice(1).join('.')}"]`)
  .join('\n')}
${[time, ...leaves].flatMap(arrowsFrom).join('\n')}
}`;

/** The picture has it, so that a test can tell that it is outdated. */
export const STAMP = `<!-- ${createHash('sha1').update(DOT).digest('hex')} -->`;

function leavesOf(state: AnyStateNode): readonly AnyStateNode[] {
  const inner = Object.values(state.states);
  return inner.length === 0 ? [state] : inner.flatMap(leavesOf);
}

/** A state has the transitions of its parent too, for the events that it does not handle itself. */
function arrowsFrom(state: AnyStateNode): readonly string[] {
  const inherited = state === time || state.parent === time ? [] : (state.parent?.transitions ?? []);
  const drawn = [...new Map([...inherited, ...state.transitions]).values()]
    .flat()
    .filter(({ description, source, target }) => description && (source === state || target?.[0] !== state));
  return [...Map.groupBy(drawn, ({ target }) => (target?.[0] ?? state).id)].map(([to, transitions]) => {
    const label = transitions.map(({ eventType, description }) => ` ${eventType} ${description}\\l`).join('');
    return `"${state.id}" -> "${to}" [label="${label}"]`;
  });
}
