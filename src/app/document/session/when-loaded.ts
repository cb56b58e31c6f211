import { pageNotLoaded } from '#strings/shell.ts';
import { session } from './session.ts';

/** For an action whose code is loaded on demand. If that fails, a notice says so. */
export function whenLoaded<Module>(
  loading: Promise<Module>,
  act: (module: Module) => unknown,
  notice = pageNotLoaded,
): void {
  loading.then(act, () => session.tell(notice));
}
