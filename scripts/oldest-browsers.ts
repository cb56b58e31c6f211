/**
 * The builds' target, as docs/compatibility.md names it. `lib` in tsconfig.json lists only what all of them have:
 * Safari before 26.2 lacks `Map.getOrInsertComputed`. Only code for Node may use `using`.
 */
export const OLDEST_BROWSERS = ['chrome140', 'firefox140', 'safari18.4'];
