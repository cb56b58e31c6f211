/**
 * Computes the figures of "How well it finds bugs" in docs/exploring.md:
 * `node scripts/run.mjs scripts/explore-table.ts flaws|aimed|tactics [PATTERN]`. `aimed` is `flaws` without the blind search.
 */
import { readFileSync } from 'node:fs';
import { TACTICS } from '../src/analysis/explore/aimed/plan.ts';
import { aimedTries } from '../src/analysis/explore/aimed/tries.ts';
import { countOf, firstHitOf, type Search, triesOf } from '../src/analysis/explore/search.ts';
import { aimedSpace, USUAL_SPACE } from '../src/analysis/explore/space.ts';
import { hitIn, safetyClaimsOf } from '../src/analysis/explore/target.ts';
import { present } from '../src/core/base/assert.ts';
import { openText } from '../src/node/api/open-scenario.ts';
import { protocols } from '../src/protocols/catalog.ts';

interface Bug {
  readonly name: string;
  /** The run that shows it, and for a flaw of the lab the protocol's first run too. */
  readonly texts: readonly string[];
  readonly flaw?: string;
  readonly claim?: string;
}

/** Processor time for one search. */
const SECONDS = 20;
/** The comparison of tactics leaves a bug at the first of these limits. Seconds are processor time. */
const SAMPLE = { hits: 40, tries: 3_200, seconds: 4 };

const [, , mode, pattern = ''] = process.argv;
const bugs = [...flawsOfTheLab(), ...['abd-no-write-back', 'paxos-first-value'].map(fileBug)].filter(({ name }) =>
  new RegExp(pattern).test(name),
);
await (mode === 'tactics' ? printTactics() : printFlaws());

function flawsOfTheLab(): readonly Bug[] {
  return protocols.flatMap(({ id, flaws, monitors, gallery }) =>
    flaws.flatMap(({ id: flaw, breaks, exposedBy }) => {
      const claim = breaks.find((one) => monitors.some((monitor) => monitor.id === one && monitor.type === 'safety'));
      const runs = new Set([gallery.find(({ path }) => path === exposedBy), gallery[0]]);
      const texts = [...runs].flatMap((run) => run?.text ?? []);
      return claim === undefined ? [] : [{ name: `${id}/${flaw}`, texts, flaw, claim }];
    }),
  );
}

function fileBug(name: string): Bug {
  return { name, texts: [readFileSync(`tests/analysis/explore/scenarios/${name}.scenario`, 'utf8')] };
}

/** The run without its faults, and so without any hint. */
async function searchFor({ flaw, claim }: Bug, text: string): Promise<Search> {
  const { scenario, protocol } = await openText(text);
  const base = { ...scenario, faults: [], flaws: flaw === undefined ? scenario.flaws : [flaw] };
  const targets = safetyClaimsOf(protocol).filter(({ id }) => id === (claim ?? id));
  return { base, protocol, targets, space: aimedSpace(base, protocol), shard: { index: 0, count: 1 } };
}

/** One row a bug. A search that gave up shows `>` before its tries. */
async function printFlaws(): Promise<void> {
  print('bug', 'from', 'blind tries', 'aimed tries', 'seconds', 'breaks without the flaw too');
  const ratios: number[] = [];
  for (const bug of bugs) {
    for (const [index, text] of bug.texts.entries()) {
      const search = await searchFor(bug, text);
      const aimed = runAimed(search);
      const blind = index === 0 && mode !== 'aimed' ? runBlind(search) : undefined;
      const cells = [blind, aimed].map((one) => (one === undefined ? '' : `${one.isFound ? '' : '>'}${one.tries}`));
      print(
        bug.name,
        index === 0 ? 'its run' : 'first run',
        ...cells,
        aimed.seconds.toFixed(1),
        aimed.isNotTheFlaw ? 'yes' : '',
      );
      // A blind search that gave up would have needed more, so the ratio is an upper bound.
      if (blind !== undefined) ratios.push(aimed.isFound ? aimed.tries / blind.tries : Number.POSITIVE_INFINITY);
      if (aimed.isFound) break;
    }
  }
  print('median of aimed / blind', ratios.sort((a, b) => a - b)[ratios.length >> 1]?.toFixed(3));
}

function runAimed(search: Search) {
  const start = processorSeconds();
  const run = triesOf(search);
  for (let tries = 1; ; tries += 1) {
    const found = run(tries - 1);
    const seconds = processorSeconds() - start;
    if (found === undefined && seconds < SECONDS) continue;
    const isNotTheFlaw = found && hitIn({ ...found.scenario, flaws: [] }, search.protocol, found.hit.target);
    return { tries, seconds, isFound: found !== undefined, isNotTheFlaw };
  }
}

/** What `explore` does without `--seconds`. */
function runBlind(aimed: Search) {
  const search = { ...aimed, space: USUAL_SPACE };
  const hit = firstHitOf(triesOf(search), 0, countOf(search));
  return { tries: hit === undefined ? countOf(search) : hit + 1, isFound: hit !== undefined };
}

/** One row a bug: its hits with and without each tactic. The last row is the geometric mean of their ratios. */
async function printTactics(): Promise<void> {
  print('bug', 'tries', ...TACTICS);
  const ratios = TACTICS.map((): number[] => []);
  for (const bug of bugs) {
    const search = await searchFor(bug, present(bug.texts[0], 'run'));
    const needsNoFault = triesOf(search)(0) !== undefined;
    if (needsNoFault) continue;
    const { tries, hits } = sampleTactics(search);
    const cells = TACTICS.map((tactic, index) => {
      const off = hits.filter((without) => without.includes(tactic)).length;
      const on = hits.length - off;
      ratios[index]?.push((on + 1) / (off + 1));
      return `${on} : ${off}`;
    });
    print(bug.name, tries, ...cells);
  }
  print('mean ratio', '', ...ratios.map((all) => (all.reduce((a, b) => a * b, 1) ** (1 / all.length)).toFixed(2)));
}

/** Tries take turns through all subsets of the tactics, so each try counts for every tactic. A hit lists those left out. */
function sampleTactics(search: Search): { tries: number; hits: readonly (readonly string[])[] } {
  const variants = Array.from({ length: 2 ** TACTICS.length }, (_, bits) => {
    const without = TACTICS.filter((_, index) => (bits >> index) & 1);
    return { without, run: aimedTries({ ...search, without }) };
  });
  const deadline = processorSeconds() + SAMPLE.seconds;
  const hits: (readonly string[])[] = [];
  let tries = 0;
  while (hits.length < SAMPLE.hits && tries < SAMPLE.tries && processorSeconds() < deadline) {
    for (const { without, run } of variants) {
      tries += 1;
      if (run(tries) !== undefined) hits.push(without);
    }
  }
  return { tries, hits };
}

function processorSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function print(...cells: readonly unknown[]): void {
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}
