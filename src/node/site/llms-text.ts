/**
 * `llms.txt`: the parts of the manual with which an assistant can write a scenario and its link. In this format
 * (llmstxt.org) the text has no headings, and a section under `##` is only a list of links.
 */
import { assert } from '../../core/base/assert.ts';
import { pathOfRoute } from '../../core/scenario/link/page-path.ts';
import { known, linkTarget, manualPage, PAGE_NAMES } from '../../prose/manual-pages.ts';

/** A section of the manual, and how many of its first blocks are taken. */
type Excerpt = readonly [page: string, section: string, blocks: number];

const SCENARIOS: readonly Excerpt[] = [
  ['scenarios', 'scenarios', 2],
  ['scenarios', 'the-first-line', 2],
  ['scenarios', 'operations', 1],
  ['scenarios', 'flaws', 2],
];
const FAULTS: readonly Excerpt[] = [
  ['faults', 'faults', 2],
  ['faults', 'processes', 1],
  ['faults', 'links', 2],
  ['faults', 'clocks', 2],
  ['faults', 'by-role', 4],
  ['faults', 'by-event', 3],
];
const LINKS: readonly Excerpt[] = [
  ['links', 'links', 2],
  ['links', 'encoding', 2],
];

export function llmsText(base: string): string {
  const quote = (excerpts: readonly Excerpt[]): string => excerpts.map((one) => excerptText(one, base)).join('\n\n');
  const protocols = PAGE_NAMES.flatMap((name) => /^protocols\/(.+)/.exec(name)?.[1] ?? []);
  const text = `# Lightcone

> A lab for distributed systems, in the browser. It simulates a scenario of a few lines and checks what the algorithm promises. The same scenario always gives the same run.

To answer with a run:

1. Read the protocol's page, such as ${base}manual/protocols/raft/. It lists the options, roles, flaws, claims and ready runs. Use only names from there.
2. Write a scenario. If you have [the command](${base}manual/command-line/), check it: \`lightcone explain FILE\` tells the run, and \`lightcone link FILE --base ${base}\` prints its link.
3. Give the link. The lab computes the run and shows which claims break. If you have not run it, say so.

The protocols are: ${protocols.join(', ')}.

**Scenarios**

${quote(SCENARIOS)}

**Faults**

${quote(FAULTS)}

**The link to a run**

${quote(LINKS)}

The part from \`~\` on is optional. \`t\` is the time at which the run opens, in ms.

## Docs

- [Protocols](${base}manual/protocols/): what each one shows
- [Manual](${base}manual/): the whole language
`;
  // Many hosts serve text without a charset.
  return text.replaceAll('…', '...').replaceAll('µs', 'us');
}

function excerptText([page, id, count]: Excerpt, base: string): string {
  const section = manualPage(page)?.sections.find((one) => one.id === id);
  const blocks = known(section?.blocks ?? []).filter(({ type }) => type !== 'space');
  assert(section !== undefined && blocks.length >= count, `the manual has ${page}#${id}`);
  const address = (href: string): string => {
    const target = linkTarget(href, page) ?? '#/manual';
    return target.startsWith('#') ? base + pathOfRoute(target.replace(/~.*/, '')) : target;
  };
  return [...(section.depth > 1 ? [`*${section.title}*`] : []), ...blocks.slice(0, count).map(({ raw }) => raw.trim())]
    .join('\n\n')
    .replace(/(?<=\]\()[^)]+/g, address)
    .replace(/^(?=#v1\/)/gm, () => base);
}
