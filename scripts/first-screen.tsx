/** The front page's first screen as a static page. Its bar of tools has the lab's own buttons. */
import { renderToStaticMarkup } from 'react-dom/server';
import { headline, takeTheFirstLesson, whatRuns } from '#strings/front.ts';
import { loadFrontRun } from '../src/app/pages/front/front-run.ts';
import { FIRST_LESSON, PLACES } from '../src/app/pages/layout/places.ts';
import { controlsOf } from '../src/app/player/controls/controls-of.ts';
import player from '../src/app/player/frame/player.module.css';
import { ActionButtons, Bar, FaultButtons, RequestButton } from '../src/app/player/tool-bar/bar-buttons.tsx';
import { runToEnd } from '../src/core/sim/engine/simulation.ts';
import { withFirstScreen } from '../src/node/site/page-html.ts';

export async function withFrontPage(index: string): Promise<string> {
  const { scenario, protocol, figure, at = 0 } = await loadFrontRun();
  const simulation = runToEnd(scenario, protocol);
  const actions = (
    <>
      <ActionButtons run={simulation} actions={controlsOf(simulation).actions} />
      <RequestButton isOpen={false} />
    </>
  );
  const tools = (
    <div className={player.tools} data-tools>
      <Bar actions={actions}>
        <FaultButtons />
      </Bar>
    </div>
  );
  return withFirstScreen(index, {
    route: '#/',
    kind: 'front',
    title: headline,
    description: whatRuns,
    places: PLACES.map(({ title, address }) => ({ title, route: address })),
    run: { simulation, figure, at, hasHeading: true },
    tools: { markup: renderToStaticMarkup(tools) },
    lead: [{ text: whatRuns }, { items: [{ title: takeTheFirstLesson, route: `#/lesson/${FIRST_LESSON}` }] }],
    parts: [],
  });
}
