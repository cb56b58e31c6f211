/** Reads a scenario in any of its forms, and loads only the protocol that it needs. */

import type { Result } from '../../core/base/result.ts';
import { unknownWord } from '../../core/base/sentences.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { kindOfLink } from '../../core/scenario/link/link-kind.ts';
import { type LinkView, splitView } from '../../core/scenario/link/link-view.ts';
import { decodeLink, isLink, remarksOn } from '../../core/scenario/link/read-link.ts';
import { repairPath } from '../../core/scenario/repair/repair-link.ts';
import type { Warn } from '../../core/scenario/text/exact-text.ts';
import { parseScenario } from '../../core/scenario/text-or-json.ts';
import { textWithRolesAndConditions } from '../../core/sim/define/runs.ts';
import type { GalleryRun } from '../../core/sim/protocol/presentation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { kindOf } from '../../interop/file-kind.ts';
import { linkIn } from '../../interop/lab-links.ts';
import { loadFor } from '../../protocols/load-for.ts';
import { loaded, protocolOf } from '../../protocols/loading.ts';
import { asHashLink } from '../../teach/page-links.ts';
import { InputError, orThrow } from './input-error.ts';
import { asText } from './options.ts';

export interface Opened {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  /** Where the link that it came from opens the run. */
  readonly view?: LinkView;
  /** `#/raft/start-up`, if it is a run of the gallery. */
  readonly galleryPath?: string;
  /** `#/failure/etcd-stale-reads`, if it is a run of a famous failure. */
  readonly failurePath?: string;
}

/** Text, JSON, a link, or a text that contains one link. */
export async function openScenario(input: unknown, warn?: Warn): Promise<Opened> {
  const text = asText(input, 'a scenario');
  if (isLink(asHashLink(text)) && !/\s/.test(text)) return openLink(text, warn);
  return openText(text, warn);
}

/** The content of a file: a scenario if it parses as one, or else a link with other text around it. */
export async function openText(text: string, warn?: Warn): Promise<Opened> {
  const scenario = await parse(text, warn);
  if (!scenario.ok && kindOf(text) === 'link') return openLink(linkIn(text), warn);
  return withProtocol(orThrow(scenario));
}

export async function openLink(address: string, warn?: Warn): Promise<Opened> {
  const link = asHashLink(address);
  const hash = link.slice(Math.max(link.indexOf('#'), 0));
  const repaired = repairPath(hash);
  const kind = kindOfLink(repaired);
  if (kind.kind === 'path') {
    const { path, view } = splitView(kind.path);
    const opened = path.startsWith('failure/') ? await openFailure(path) : await openGalleryRun(path);
    if (opened === undefined)
      throw new InputError(`${repaired === hash ? `#/${kind.path}` : hash} is no run of the gallery`);
    if (repaired !== hash) for (const remark of remarksOn({ damage: 'repaired' })) warn?.(remark);
    return { ...opened, view: { ...opened.view, ...view } };
  }
  await loadFor(link);
  const decoded = decodeLink(link, loaded);
  if (!decoded.ok) throw new InputError(decoded.error.problems);
  for (const remark of remarksOn(decoded.value)) warn?.(remark);
  return { ...withProtocol(decoded.value.scenario), view: decoded.value.view };
}

/** The page names a gallery run's faults by role and event, so that they keep their meaning with other seeds. */
export async function asOnPage(opened: Opened): Promise<Opened> {
  const run = galleryRunOf(opened);
  return run === undefined ? opened : openText(textWithRolesAndConditions(run));
}

export function galleryRunOf({ protocol, galleryPath }: Opened) {
  const name = galleryPath?.split('/')[2];
  return name === undefined ? undefined : protocol.gallery.find(({ path }) => path === name);
}

async function openGalleryRun(path: string): Promise<Opened | undefined> {
  const run = await galleryRunAt(path);
  return run && { ...(await openText(run.text)), galleryPath: `#/${path}` };
}

/** `failure/ID` is the run that goes wrong, and `failure/ID/fixed` the one with the fix. */
async function openFailure(path: string): Promise<Opened> {
  const { failureAt, ourFailures, textsOf } = await import('../../teach/lesson/our-failures.ts');
  const name = path.slice('failure/'.length);
  const { failure, isFixed } = failureAt(name);
  if (failure === undefined)
    throw new InputError(
      unknownWord(
        name,
        'not a famous failure',
        ourFailures.map(({ id }) => id),
      ),
    );
  const inGallery = failure.ownRun ? undefined : await galleryRunAt(failure.run.name);
  const [broken, fixed] = textsOf(failure, inGallery);
  const figure = failure.view ?? inGallery?.view;
  return {
    ...(await openText(isFixed ? fixed : broken)),
    failurePath: `#/${path}`,
    view: figure ? { view: figure } : {},
  };
}

async function galleryRunAt(path: string): Promise<GalleryRun | undefined> {
  const [id = '', name = ''] = path.split('/');
  await loadFor(id);
  return loaded(id)?.gallery.find((run) => run.path === name);
}

async function parse(text: string, warn: Warn | undefined): Promise<Result<Scenario>> {
  await loadFor(text);
  return parseScenario(text, loaded, warn);
}

function withProtocol(scenario: Scenario): Opened {
  const protocol = protocolOf(scenario);
  if (protocol === undefined)
    throw new InputError([{ path: 'protocol', message: `"${scenario.protocol}" is none of ours` }]);
  return { scenario, protocol };
}
