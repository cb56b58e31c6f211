/** A link to a run fetches its files together with the first load, not one after the other. This is part of the entry. */

import { FORM_FILES } from '../../../draw/scene/form-files.ts';
import { importModule } from '../../../protocols/modules.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { currentHash } from '../../base/browser/page-address.ts';
import { FIRST_FORMS } from './first-forms.ts';

export const importFrame = once(() => import('../../pages/workbench/embedded.tsx'));
export const importTopicPage = once(() => import('../../pages/topics/topic-page.tsx'));
export const importFailurePage = once(() => import('../../pages/failures/failure-page.tsx'));

/** Errors are left to the route, which asks for the same files. */
export function fetchAhead(): void {
  const hash = currentHash();
  if (hash.length <= '#/'.length)
    return void Promise.allSettled([importModule('raft'), import('../../player/tool-bar/tool-bar.tsx')]);
  const [, version, kind, id = '', path = ''] =
    /^#(v\d+)?\/(?:(topic|failure|lesson)\/)?([a-z0-9-]+)(\/[a-z0-9-]+)?/.exec(hash) ?? [];
  const protocol = kind === 'failure' ? undefined : importModule(id);
  if (protocol === undefined && version === undefined && kind === undefined) return;
  void Promise.allSettled([
    protocol,
    ...formsFor(protocol && id, path).map((load) => load()),
    import('../../player/frame/around-picture.ts'),
    kind === 'topic' && importTopicPage(),
    kind === 'failure' && importFailurePage(),
    kind === undefined && EMBEDDED && importFrame(),
    version && import('../../../core/scenario/link/read-link.ts'),
  ]);
}

/** Without a protocol, as for a famous failure, any form may be needed. */
function formsFor(protocol: string | undefined, path: string): readonly (() => Promise<unknown>)[] {
  if (protocol === undefined) return Object.values(FORM_FILES);
  const name = FIRST_FORMS.get(protocol + path) ?? FIRST_FORMS.get(protocol);
  return name === undefined || name === 'crowd' ? [] : [FORM_FILES[name]];
}

/** Only the first import of a file waits for its styles, and fails without them. */
function once<Module>(load: () => Promise<Module>): () => Promise<Module> {
  let loading: Promise<Module> | undefined;
  return () => (loading ??= load());
}
