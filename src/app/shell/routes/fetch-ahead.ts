/** A link to a run fetches its files together with the first load, not one after the other. This is part of the entry. */
import { importModule } from '../../../protocols/modules.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { currentHash } from '../../base/browser/page-address.ts';

let frame: Promise<typeof import('../../pages/workbench/embedded.tsx')> | undefined;

// It is imported once, because only the first import waits for the styles, and fails without them.
export const importFrame = () => (frame ??= import('../../pages/workbench/embedded.tsx'));

/** Errors are left to the route, which asks for the same files. */
export function fetchAhead(): void {
  const hash = currentHash();
  if (hash.length <= '#/'.length) return void Promise.allSettled([importModule('raft')]);
  const [, version, topic, id = ''] = /^#(v\d+)?\/(topic\/)?([a-z0-9-]+)/.exec(hash) ?? [];
  const protocol = importModule(id);
  if (protocol === undefined && version === undefined) return;
  void Promise.allSettled([
    protocol,
    import('../../../draw/scene/forms.ts'),
    !topic && EMBEDDED && importFrame(),
    version && import('../../../core/scenario/link/read-link.ts'),
  ]);
}
