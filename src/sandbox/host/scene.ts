/** The figure of a module: what its `scene` returns, and for the rest what its states hold. */

import { memoize } from '../../core/base/memoize.ts';
import { own } from '../../core/base/own.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import type { Card, Scene } from '../../core/scene/scene.ts';
import type { ProtocolPresentation, RunSoFar } from '../../core/sim/protocol/presentation.ts';
import type { ProcessState, World } from '../../core/sim/world.ts';
import { checkScene } from '../../draw/scene/check-scene.ts';
import { sceneOfFacts } from '../../draw/scene/default-scene.ts';
import type { Failure, SceneRequest } from '../shared/calls.ts';
import { describe } from './description.ts';
import { withLine } from './errors.ts';
import { isProcess } from './process.ts';
import { runData } from './run-data.ts';
import type { Sandbox } from './sandbox.ts';
import type { CodeModule } from './validate-module.ts';
import type { Version } from './version.ts';

export function sceneOf(module: CodeModule, sandbox: Sandbox): NonNullable<ProtocolPresentation['scene']> {
  // Views ask several times for the same moment.
  return memoize((world: World, run: RunSoFar) => sceneAt(module, sandbox, world, run));
}

function sceneAt(module: CodeModule, sandbox: Sandbox, world: World, run: RunSoFar): Scene {
  const describeNow = (process: ProcessState) => describe(snapshotNow(process), module);
  const usual = sceneOfFacts(world, run.trace, describeNow);
  if (module.sceneLine === 0) return usual;
  const withError = (failure: Failure): Scene => ({
    ...usual,
    caption: `The scene has an error: ${withLine(failure, { codeLine: run.scenario.code?.line ?? 1 })}`,
  });
  const returned = sandbox.scene(() => requestOf(sandbox, world, run));
  if (!returned.ok) return withError(returned.error);
  const checked = checkScene(returned.value, run.trace.lanes);
  return checked.ok ? merged(usual, checked.value) : withError({ message: checked.error, line: module.sceneLine });
}

/** The usual pointers belong to the usual cards: a scene with cards of its own has only its own pointers. */
function merged(usual: Scene, given: Scene): Scene {
  const cards = Object.entries(usual.cards ?? {}).map(([id, card]): [ProcessId, Card] => [
    id,
    { ...card, ...own(given.cards ?? {}, id) },
  ]);
  const pointers = given.pointers ?? (given.cards === undefined ? usual.pointers : []);
  return { ...usual, ...given, cards: Object.fromEntries(cards), pointers };
}

const afterCrash = memoize((snapshot: ProcessState['snapshot']): ProcessState['snapshot'] => {
  const { context } = snapshot;
  if (!isProcess(context) || context.version === undefined) return snapshot;
  const version = context.incarnation.sandbox.afterCrash(context.version);
  return { ...snapshot, context: { ...context, version, previous: undefined } };
});

/** The kernel keeps the last snapshot of a crashed process. A figure shows only what has survived. */
function snapshotNow({ snapshot, status }: ProcessState): ProcessState['snapshot'] {
  return status === 'crashed' ? afterCrash(snapshot) : snapshot;
}

const encodedState = memoize((version: Version, sandbox: Sandbox) => sandbox.encodeState(version) ?? '{}');

function requestOf(sandbox: Sandbox, world: World, run: RunSoFar): SceneRequest {
  const [up, down, durable]: [Texts, Texts, Texts] = [{}, {}, {}];
  for (const process of world.processes) {
    const { context } = snapshotNow(process);
    if (!isProcess(context) || context.version === undefined) continue;
    const { version, failure } = context;
    const text = encodedState(version, sandbox);
    if (process.status !== 'crashed' && failure === undefined) up[process.id] = text;
    else {
      const stored = sandbox.encodeDurable(version);
      down[process.id] = text;
      durable[process.id] = typeof stored === 'string' ? stored : '{}';
    }
  }
  const states = (encoded: Texts) => ({ slots: {}, plain: {}, encoded });
  return {
    processes: run.scenario.processes,
    up: states(up),
    down,
    run: { ...runData(sandbox, world, run), crashed: states(durable) },
  };
}

type Texts = Record<ProcessId, string>;
