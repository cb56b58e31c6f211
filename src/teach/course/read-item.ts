/** Reads an item of a map from its name or from a link. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { MAX_LINK_BYTES } from '../../core/scenario/limits.ts';
import { fitsInLink } from '../../core/scenario/link/link.ts';
import { splitView } from '../../core/scenario/link/link-view.ts';
import { LINK_START, repairPath } from '../../core/scenario/repair/repair-link.ts';
import { asHashLink } from '../page-links.ts';
import { type Item, itemAddress } from './course.ts';

const NAMES: Readonly<Record<Item['kind'], RegExp>> = {
  topic: /^[a-z\d-]{1,64}$/,
  failure: /^[a-z\d-]{1,64}$/,
  lesson: /^(?:[a-z\d-]{1,64}\/[a-z\d-]{1,64}|v\d{1,6}\/[\w-]+)$/,
  run: /^(?:[a-z\d-]{1,64}\/[a-z\d-]{1,64}|v\d{1,6}\/\S+)$/,
};

const EXAMPLES: Readonly<Record<Item['kind'], string>> = {
  topic: 'fencing',
  failure: 'leap-second',
  lesson: 'raft/electing-a-leader',
  run: 'raft/leader-crashes',
};

/** The value of a line such as `topic: fencing`. A link may stand for the name. */
export function readItem(kind: Item['kind'], written: string): Result<Item, string> {
  const item = /^v\d+\//.test(written)
    ? { kind, name: kind === 'lesson' ? written.replace(/\p{Pd}(?<!-)/gu, '--') : written }
    : (itemOfLink(written) ?? { kind, name: written.toLowerCase().replace(/\p{Pd}/gu, '-') });
  if (!NAMES[item.kind].test(item.name))
    return fail(`${quote(written)} is no ${kind}: write a name such as ${EXAMPLES[kind]}, or a link of the lab`);
  if (item.kind === 'run' && !fitsInLink(itemAddress(item)))
    return fail(`the link of this run is longer than ${MAX_LINK_BYTES / 1024} KiB`);
  return ok(item);
}

/** What a link leads to. The lab's own address is dropped. undefined: it is no link to an item. */
export function itemOfLink(link: string): Item | undefined {
  const hash = repairPath(asHashLink(link).replace(/^[^#]*/, ''));
  const [, kind, id = ''] = /^#\/(topic|failure)\/([^/]+)/.exec(hash) ?? [];
  if (kind === 'topic' || kind === 'failure') return { kind, name: id };
  const [, lesson] = /^#\/lesson\/([^/]+\/[^/]+)/.exec(hash) ?? [];
  if (lesson !== undefined) return { kind: 'lesson', name: lesson };
  if (hash.search(LINK_START) === 0) return { kind: 'run', name: hash.replace(/^#[#!/]?/, '') };
  const [, run] = /^#\/([^/]+\/[^/]+)\/?$/.exec(splitView(hash).path) ?? [];
  return run === undefined ? undefined : { kind: 'run', name: run };
}
