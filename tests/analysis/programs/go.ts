/** The Go test programs. Tests that need them are skipped on a machine without Go. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { type GoModule, loadModule } from '../../../src/analysis/programs/wasm/load-module.ts';
import { buildGo } from '../../../src/node/processes/build-go.ts';

type Name = 'solutions' | 'quirks';

const version = spawnSync('go', ['env', 'GOVERSION'], { encoding: 'utf8' }).stdout ?? '';
export const hasGo = Number(/go1\.(\d+)/.exec(version)?.[1]) >= 21;
/** The first build on a machine compiles Go's standard library. */
export const BUILD_TIMEOUT_MS = 180_000;

export function goFolder(name: Name): string {
  return join(import.meta.dirname, 'go', name);
}

export async function goBytes(name: Name): Promise<Uint8Array> {
  const built = await buildGo(goFolder(name));
  if (!built.ok) throw new Error(built.error);
  return built.value.bytes;
}

export async function goModule(name: Name): Promise<GoModule> {
  const loaded = await loadModule(await goBytes(name));
  if (!loaded.ok) throw new Error(loaded.error);
  return loaded.value;
}
