/** Makes each built-in function charge for the data that it goes through. The factors are rough relative costs. */
import { charge, work } from '../budget.ts';
import { chargeJson, copyCost, iterationCost, stringLength } from '../costs.ts';
import { type AnyObject, apply, construct, get, isArray, ownKeys } from '../intrinsics.ts';
import { meterCollections } from './collections.ts';
import { checkPrototypeChain } from './prototypes.ts';
import { meterRegExps } from './regexps.ts';
import { defineBuiltIn, exempt, forbidJson, meter, meterConstructor, meterRemaining } from './wrap.ts';

export function meterBuiltIns(): void {
  meterObjects();
  meterFunctions();
  meterNumbers();
  meterStrings();
  meterRegExps();
  meterCollections();
  meterArrays();
  // Iterator helpers are newer than ES2023, and would loop without counting steps.
  const helpers = Iterator.prototype;
  for (const name of ownKeys(helpers)) if (typeof name === 'string') Reflect.deleteProperty(helpers, name);
}

function meterArrays(): void {
  const { prototype } = Array;
  exempt(prototype, ['push', 'pop', 'at', 'entries', 'keys']);
  meter(prototype, ['sort', 'toSorted'], (self) => arrayCost(self) * (32 - Math.clz32((self as unknown[]).length)));
  meter(prototype, ['join', 'toString', 'toLocaleString', 'concat', 'flat'], (self) => 3 * arrayCost(self));
  meterRemaining(prototype, arrayCost);
  meter(Array, ['from'], (_, [source]) => {
    const { length } = Object(source);
    return typeof length === 'number' && length > 0 ? 16 * length : 0;
  });
}

/** An object that only looks like an array could report another length to the built-in than to the estimate. */
function arrayCost(self: unknown): number {
  if (!isArray(self)) throw new TypeError('this works on arrays only: make one with Array.from');
  return 8 * self.length;
}

function meterStrings(): void {
  const { prototype } = String;
  const searching = ['indexOf', 'lastIndexOf', 'includes', 'replace', 'replaceAll', 'split'];
  meter(prototype, searching, (self, [pattern, second]) => {
    const { length } = String(self);
    const perCharacter = typeof pattern === 'string' ? pattern.length / 8 + (pattern.length < 2 ? 1 : 0) : 1;
    return length * perCharacter + (second === undefined ? 0 : 10 * length);
  });
  const copying = ['startsWith', 'endsWith', 'repeat', 'padStart', 'padEnd', 'concat', 'slice', 'substring', 'substr'];
  meter(prototype, copying, copyCost);
  const converting = ['toUpperCase', 'toLowerCase', 'toLocaleUpperCase', 'toLocaleLowerCase', Symbol.iterator];
  meter(prototype, converting, (self) => 4 * stringLength(self));
  meter(prototype, ['normalize'], (self) => 12 * stringLength(self));
  // It normalizes both strings first.
  meter(prototype, ['localeCompare'], (self, [other]) => 64 * (stringLength(self) + stringLength(other)));
  for (const name of ['at', 'charAt', 'charCodeAt', 'codePointAt']) {
    const native = get(prototype, name);
    const { letter } = {
      letter(index: unknown): unknown {
        return apply(native, this, [typeof index === 'number' ? index : chargeToNumber(index)]);
      },
    };
    defineBuiltIn(prototype, name, letter);
  }
  meterRemaining(prototype, (self, args) =>
    args.reduce<number>((sum, arg) => sum + 2 * stringLength(arg), 2 * stringLength(self)),
  );
  meter(
    String,
    ['fromCharCode', 'fromCodePoint', 'raw'],
    (_, args) => 4 * args.length + args.reduce<number>((sum, arg) => sum + stringLength(arg), 0),
  );
}

function meterObjects(): void {
  meter(JSON, ['stringify'], (_, [value, , indent]) => {
    chargeJson(value);
    // Indentation doubles the work so far.
    return indent === undefined ? 0 : work;
  });
  meter(JSON, ['parse'], (_, [text]) => 8 * stringLength(text));
  const ofFirst = (_: unknown, [first]: readonly unknown[]) => iterationCost(first);
  const ofAll = (factor: number) => (_: unknown, args: readonly unknown[]) =>
    args.reduce<number>((sum, arg) => sum + factor * iterationCost(arg), 0);
  meter(Object, ['keys', 'values', 'entries', 'getOwnPropertyNames', 'getOwnPropertySymbols'], ofFirst);
  meter(Object, ['freeze', 'seal', 'isFrozen', 'isSealed'], ofFirst);
  meter(Object, ['getOwnPropertyDescriptors', 'defineProperties'], ofAll(4));
  meter(Object, ['assign', 'fromEntries', 'groupBy'], ofAll(2));
  meter(Reflect, ['ownKeys'], ofFirst);
  meter(Map, ['groupBy'], ofFirst);
  // Without accessors on arrays, reading their items runs no code.
  for (const [owner, name] of [
    [Object, 'defineProperty'],
    [Object, 'defineProperties'],
    [Reflect, 'defineProperty'],
  ] as const) {
    const native = get(owner, name);
    defineBuiltIn(owner, name, (target: unknown, ...args: unknown[]) => {
      if (isArray(target)) throw new TypeError('an array has items, and no properties of another kind');
      return apply(native, owner, [target, ...args]);
    });
  }
  for (const name of ['__defineGetter__', '__defineSetter__', '__lookupGetter__', '__lookupSetter__'])
    delete (Object.prototype as AnyObject)[name];
}

type Callable = (...args: unknown[]) => unknown;

/** Calls whose arguments come as a list. */
function meterFunctions(): void {
  const methods = {
    apply(this: Callable, self: unknown, list: unknown): unknown {
      return apply(this, self, argumentsOf(list));
    },
    bind(this: Callable, self: unknown, ...bound: unknown[]): Callable {
      charge(bound.length);
      return (...others) => {
        charge(1 + bound.length);
        return apply(this, self, [...bound, ...others]);
      };
    },
  };
  defineBuiltIn(Function.prototype, 'apply', methods.apply);
  defineBuiltIn(Function.prototype, 'bind', methods.bind);
  forbidJson(Function.prototype, 'a function cannot be sent');
  defineBuiltIn(Reflect, 'apply', (target: Callable, self: unknown, list: unknown) =>
    apply(target, self, argumentsOf(list)),
  );
  defineBuiltIn(Reflect, 'construct', (target: Callable, list: unknown, newTarget = target) =>
    checkPrototypeChain(construct(target, argumentsOf(list), newTarget)),
  );
}

function argumentsOf(list: unknown): unknown[] {
  const { length } = Object(list);
  charge(typeof length === 'number' && length > 0 ? 4 * length : 0);
  return isArray(list) ? list : Array.from((list ?? []) as ArrayLike<unknown>);
}

function meterNumbers(): void {
  for (const name of ownKeys(Math)) {
    const native = get(Math, name);
    if (typeof native !== 'function') continue;
    const { count } = {
      count(...args: unknown[]): unknown {
        for (let index = 0; index < args.length; index += 1)
          if (typeof args[index] !== 'number') chargeToNumber(args[index]);
        return apply(native, Math, args);
      },
    };
    // Most take one argument and are called often: they get a cheaper wrapper.
    if (native.length !== 1) defineBuiltIn(Math, name, count);
    else
      defineBuiltIn(Math, name, (value: unknown) => native(typeof value === 'number' ? value : chargeToNumber(value)));
  }
  const parsing = ['parseInt', 'parseFloat', 'isNaN', 'isFinite'];
  const escaping = ['encodeURI', 'encodeURIComponent', 'decodeURI', 'decodeURIComponent', 'escape', 'unescape'];
  meter(globalThis, [...parsing, ...escaping], (_, [text]) => 8 * stringLength(text));
  for (const name of ['parseInt', 'parseFloat']) defineBuiltIn(Number, name, get(globalThis, name));
  meterConstructor('Number', ([value]) => 3 * stringLength(value));
  meter(Number.prototype, ['toString', 'toFixed', 'toExponential', 'toPrecision', 'toLocaleString'], () => 1000);
}

/** Converting a string to a number reads all of it. */
function chargeToNumber(value: unknown): unknown {
  if (typeof value === 'string') charge(3 * value.length);
  return value;
}
