/** Loads what a text needs before it can be parsed. */
import type { Problem } from '../core/base/result.ts';
import { bringsCode } from '../core/scenario/link/link-kind.ts';
import { repairedForms } from '../core/scenario/repair/repair-link.ts';
import { load, loadSandbox } from './loading.ts';
import { idsIn } from './registry.ts';

/** Loads the protocols that a text, a link or a path names, so that `loaded` can parse it. Returns what failed to load. */
export async function loadFor(...written: readonly string[]): Promise<readonly Problem[]> {
  const texts = written.flatMap((text) => [text, ...repairedForms(text).slice(0, 1)]);
  const ids = idsIn(...texts);
  const wanted: (readonly [what: string, loading: Promise<unknown>])[] = ids.map((id) => [
    `the protocol ${id}`,
    load(id),
  ]);
  if (texts.some(bringsCode)) wanted.push(['what runs its code', loadSandbox()]);
  const results = await Promise.allSettled(wanted.map(([, loading]) => loading));
  return wanted.flatMap(([what], index) =>
    results[index]?.status === 'rejected'
      ? [{ path: '', message: `${what} could not be fetched: reload the page when the network is back` }]
      : [],
  );
}
