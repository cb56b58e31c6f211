/**
 * The guest: the program that runs inside the interpreter, around the untrusted module. `scripts/guest-source.ts` bundles
 * it into one script (docs/dev/adr/sandbox.md).
 *
 * The guest shares its built-ins with the module, and they are metered. While a handler or claim runs, each use of a
 * metered built-in is charged to that handler, and so decides where it is stopped. This includes syntax that calls them:
 * `for…of`, array spread, array destructuring and template literals. Index loops, `+` and `intrinsics.ts` are free.
 */
import type { Guest, Host } from '../shared/calls.ts';
import { resetBudget, WORK_BEFORE_LOAD } from './budget.ts';
import { checkClaim } from './claims/check-claim.ts';
import { addSteps } from './claims/run-view.ts';
import { scene } from './claims/scene.ts';
import { connect } from './host.ts';
import { load } from './load.ts';
import { log } from './process/effects.ts';
import { boot, handle, handleMailbox } from './process/handlers.ts';
import { addNode, kindOf } from './process/node.ts';
import { encodeDurable, encodeEachField, encodeState, restore, save } from './process/saving.ts';
import { meterBuiltIns } from './realm/built-ins.ts';
import { installConsole, restrictGlobals } from './realm/globals.ts';
import { lockDown } from './realm/lock-down.ts';
import { installMeterHooks } from './realm/meter-hooks.ts';
import { limitPrototypes } from './realm/prototypes.ts';
import { meterProxies } from './realm/proxies.ts';
import { meterTypedArrays } from './realm/typed-arrays.ts';

/** Prepares the realm for untrusted code. All modules have been evaluated by now, so their top levels saw the originals. */
export function start(host: Host): Guest {
  connect(host);
  meterBuiltIns();
  limitPrototypes();
  meterTypedArrays();
  // After the others: a proxy's default traps are the wrapped functions of `Reflect`.
  meterProxies();
  restrictGlobals();
  // After `restrictGlobals`, which deletes every global that it does not know.
  installMeterHooks();
  installConsole(log);
  lockDown();
  resetBudget(0, WORK_BEFORE_LOAD);
  return {
    load,
    kindOf: withFreshBudget(kindOf),
    addNode: withFreshBudget(addNode),
    boot: withFreshBudget(boot),
    save: withFreshBudget(save),
    restore: withFreshBudget(restore),
    encodeState: withFreshBudget(encodeState),
    encodeDurable: withFreshBudget(encodeDurable),
    encodeEachField: withFreshBudget(encodeEachField),
    scene: withFreshBudget(scene),
    // These set the budget themselves. A wrapper would cost time at every event, and some of the module's stack.
    handle,
    handleMailbox,
    addSteps,
    checkClaim,
  };
}

function withFreshBudget<Result>(call: (request: string) => Result): (request: string) => Result {
  return (request) => {
    resetBudget(0, 0);
    return call(request);
  };
}
