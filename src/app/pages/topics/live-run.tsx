/** The gallery run that plays on a topic's page. */
import { useEffect, useState } from 'react';
import * as strings from '#strings/gallery.ts';
import { load } from '../../../protocols/loading.ts';
import { shownTitle } from '../../../story/title.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import type { PageRun } from '../../document/open/open.ts';
import { useOpen } from '../../document/open/open.ts';
import { startRun } from '../../document/session/playing.ts';
import { useSession } from '../../document/session/session.ts';
import { PagePlayer } from '../layout/page-player.tsx';

/** Give it a `key` where the run can change. */
export function LiveRun({ protocol, path }: { readonly protocol: string; readonly path: string }) {
  const [opened, setOpened] = useState<PageRun | 'failed'>();
  useEffect(() => void open(protocol, path).then(setOpened, () => setOpened('failed')), [protocol, path]);
  const run = opened === 'failed' ? undefined : opened;
  const isOpen = useOpen((state) => run !== undefined && state.pageRun === run);
  const shown = useSession(({ simulation, dragBase }) => (isOpen ? (dragBase ?? simulation).scenario : undefined));
  return (
    <PagePlayer name={strings.aRunOfThisTopic} run={run} onOpened={({ shows }) => startRun(shows)}>
      {opened === 'failed' && <p role="alert">{strings.runNotLoaded}</p>}
      {run && <p lang={langOf(`protocol:${protocol}`)}>{shownTitle(shown ?? run.scenario, run.protocol)}</p>}
    </PagePlayer>
  );
}

async function open(id: string, path: string): Promise<PageRun | 'failed'> {
  await load(id);
  const found = openGalleryRun(id, path);
  if (found === undefined) return 'failed';
  const { run, scenario, protocol } = found;
  return { scenario, protocol, figure: run.view, at: 0, shows: run.shows };
}
